@echo off
rem Starts a server in this window, with the configuration that zkEnv.cmd finds; Ctrl+C ends it.
setlocal
if "%~1"=="--help" (
  echo Usage: zkServer.cmd
  echo Runs a server in this window with the configuration that zkEnv.cmd finds. Ctrl+C stops it.
  exit /b 0
)
call "%~dp0zkEnv.cmd"
"%JAVA%" "-Xmx%ZK_SERVER_HEAP%m" "-Dzookeeper.log.dir=%ZOO_LOG_DIR%" "-Dzookit.log.rolling=ROLLINGFILE" "-Dlogback.configurationFile=%ZOOLOGBACK%" %SERVER_JVMFLAGS% %JVMFLAGS% "-Dzookit.plugins=%ZOOPLUGINDIR%" --module-path "%ZOOLIBDIR%" --add-modules ALL-DEFAULT -m io.zookit.launchers/org.apache.zookeeper.server.quorum.QuorumPeerMain "%ZOOCFG%"
