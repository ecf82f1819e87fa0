@echo off
rem The command line for clients: zkCli.cmd [-server HOST:PORT] [command]
setlocal
call "%~dp0zkEnv.cmd"
if errorlevel 1 exit /b 1
"%JAVA%" %ZOOWORKAROUND% -Xmx256m --enable-native-access=ALL-UNNAMED -Dslf4j.internal.verbosity=ERROR -Dzookit.log.level=OFF "-Dlogback.configurationFile=%ZOOLOGBACK%" %CLIENT_JVMFLAGS% %JVMFLAGS% "-Dzookit.config=%ZOOCFG%" -cp "%ZOOLAUNCHERS%;%ZOOLIBDIR%\*" org.apache.zookeeper.ZooKeeperMain %*
exit /b %ERRORLEVEL%
