@echo off
rem Tools for stored data and configurations: zkTool.cmd help
setlocal
call "%~dp0zkEnv.cmd"
if errorlevel 1 exit /b 1
if "%~1"=="roll" echo roll runs its commands with sh and is not available on Windows. Run zkTool.sh on another system. 1>&2
if "%~1"=="roll" exit /b 2
if "%~1"=="takeover" echo takeover runs its commands with sh and is not available on Windows. Run zkTool.sh on another system. 1>&2
if "%~1"=="takeover" exit /b 2
rem Java prints its warnings on standard output, which may carry a backup.
set ZOOOUTPUT=
if "%~1"=="backup" set ZOOOUTPUT=-Xlog:all=off:stdout -Xlog:all=warning:stderr -XX:+DisplayVMOutputToStderr
"%JAVA%" %ZOOWORKAROUND% %ZOOOUTPUT% %ZOOHEAP% -Dzookit.log.level=OFF -Dzookit.log.console=NONE "-Dlogback.configurationFile=%ZOOLOGBACK%" %CLIENT_JVMFLAGS% %JVMFLAGS% "-Dzookit.plugins=%ZOOPLUGINDIR%" "-Dzookit.config=%ZOOCFG%" --module-path "%ZOOLIBDIR%" --add-modules ALL-DEFAULT,io.zookit.tls,io.zookit.sasl --enable-native-access=io.zookit.kernel --sun-misc-unsafe-memory-access=allow -m io.zookit.cli/io.zookit.cli.Main %*
exit /b %ERRORLEVEL%
