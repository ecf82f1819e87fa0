@echo off
rem Runs a server in this window. See :help below.
setlocal
call "%~dp0zkEnv.cmd"
if errorlevel 1 exit /b 1
if "%~1"=="--help" goto help
if "%~1"=="-h" goto help
if "%~1"=="start" shift
if "%~1"=="start-foreground" shift
if not "%~2"=="" goto unexpected
if not "%~1"=="" if not exist "%~1" goto unexpected
if not "%~1"=="" set "ZOOCFG=%~1"
rem Collector options for a large heap, as in zkServer.sh. Any -X option or option file of the user's may conflict, and disables them.
set "HEAP_OPTIONS="
setlocal EnableDelayedExpansion
set "USER_OPTIONS=. !SERVER_JVMFLAGS! !JVMFLAGS! !JAVA_TOOL_OPTIONS! !JDK_JAVA_OPTIONS! !_JAVA_OPTIONS!"
set "PLAIN_OPTIONS=!USER_OPTIONS:-X=!"
set "PLAIN_OPTIONS=!PLAIN_OPTIONS:@=!"
set "LARGE="
if "!PLAIN_OPTIONS!"=="!USER_OPTIONS!" if %ZK_SERVER_HEAP% GEQ 4000 set "LARGE=yes"
if not "!ZOOHEAP:~0,4!"=="-Xmx" if not "!USER_OPTIONS:MaxRAMPercentage=!"=="!USER_OPTIONS!" set "ZOOHEAP="
endlocal & set "LARGE=%LARGE%" & set "ZOOHEAP=%ZOOHEAP%"
if defined LARGE set "HEAP_OPTIONS=-XX:+UseG1GC -XX:MaxNewSize=96m -XX:MaxGCPauseMillis=30 -XX:G1MixedGCCountTarget=64 -XX:InitiatingHeapOccupancyPercent=60 -XX:InitialRAMPercentage=75"
rem Options that shorten startup and warm-up; zkEnv.sh explains them.
set "TUNING_OPTIONS=@JIT_OPTIONS@ -Dio.netty.leakDetection.level=disabled -Dio.netty.jfr.enabled=false -XX:MaxHeapFreeRatio=100"
rem From the class path, the launcher selects the modules itself, so lib may contain other jars.
"%JAVA%" %ZOOWORKAROUND% %ZOOHEAP% %TUNING_OPTIONS% %HEAP_OPTIONS% --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow "-Dzookeeper.log.dir=%ZOO_LOG_DIR%" "-Dzookit.log.rolling=ROLLINGFILE" "-Dlogback.configurationFile=%ZOOLOGBACK%" %SERVER_JVMFLAGS% %JVMFLAGS% "-Dzookit.plugins=%ZOOPLUGINDIR%" -cp "%ZOOLAUNCHERS%;%ZOOLIBDIR%\*" org.apache.zookeeper.server.quorum.QuorumPeerMain "%ZOOCFG%"
exit /b %ERRORLEVEL%

:unexpected
echo Expected at most one argument, an existing configuration file. See zkServer.cmd --help. 1>&2
exit /b 2

:help
echo Usage: zkServer.cmd [CONFIG_FILE]
echo Runs a server in this window. The default file is conf\zoo.cfg. Ctrl+C stops the server.
exit /b 0
