@echo off
rem Deletes old snapshots and transaction logs. See :help below.
setlocal
set "ZOOBINDIR=%~dp0"
call "%ZOOBINDIR%zkEnv.cmd"
if errorlevel 1 exit /b 1
set "FIRST="
set "SECOND="
set "OPTIONS="

:next
if "%~1"=="" goto purge
if "%~1"=="--help" goto help
if "%~1"=="-h" goto help
if "%~1"=="-n" goto count
if defined SECOND goto unexpected
if not exist "%~1\*" goto unexpected
rem The dot removes a trailing backslash, which would escape the closing quote of an argument.
for %%D in ("%~1\.") do set "DIRECTORY=%%~fD"
if defined FIRST (set "SECOND=%DIRECTORY%") else (set "FIRST=%DIRECTORY%")
shift
goto next

:count
set "OPTIONS=-n %~2"
shift
shift
goto next

:purge
rem For the configured directories, zoo.cfg also supplies the storage engine and the directory that was not named.
set "CONFIGURED_DATA="
set "CONFIGURED_LOG="
if exist "%ZOOCFG%" for /f "usebackq eol=# tokens=1,* delims== " %%A in ("%ZOOCFG%") do call :setting "%%A" "%%B"
set "OTHER="
if defined FIRST if /i not "%FIRST%"=="%CONFIGURED_DATA%" if /i not "%FIRST%"=="%CONFIGURED_LOG%" set "OTHER=yes"
if defined SECOND if /i not "%SECOND%"=="%CONFIGURED_DATA%" if /i not "%SECOND%"=="%CONFIGURED_LOG%" set "OTHER=yes"
set "DATA=%ZOOCFG%"
if defined OTHER set "DATA=%FIRST%"
if defined OTHER if defined SECOND set "DATA=%SECOND%,%FIRST%"
call "%ZOOBINDIR%zkTool.cmd" purge --quiet "%DATA%" %OPTIONS%
exit /b %ERRORLEVEL%

:setting
if "%~1"=="dataDir" for %%D in ("%~2\.") do set "CONFIGURED_DATA=%%~fD"
if "%~1"=="dataLogDir" for %%D in ("%~2\.") do set "CONFIGURED_LOG=%%~fD"
exit /b 0

:unexpected
echo Unexpected argument "%~1": expected [[LOG_DIR] DATA_DIR] [-n COUNT], with directories that exist 1>&2
exit /b 2

:help
echo Usage: zkCleanup.cmd [[LOG_DIR] DATA_DIR] [-n COUNT]
echo Deletes all but the newest COUNT valid snapshots, and the transaction logs that only the deleted ones need.
echo The default and minimum COUNT is 3. Without directories it cleans those that zoo.cfg names. The server may be running.
exit /b 0
