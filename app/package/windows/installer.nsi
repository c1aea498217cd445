; SPDX-License-Identifier: GPL-3.0-or-later
; The installer. package.sh defines VERSION, FOLDER (what to install), REMOVE (how to remove it), and OUT.
; An administrator can install for all users. Everybody else installs into their own profile.
Target amd64-unicode
SetCompressor /SOLID lzma
ManifestDPIAware true
AllowSkipFiles off
Name "ZabLab"
BrandingText "ZabLab ${VERSION}"
OutFile "${OUT}"

VIProductVersion "${VERSION}.0"
VIAddVersionKey /LANG=0 "ProductName" "ZabLab"
VIAddVersionKey /LANG=0 "ProductVersion" "${VERSION}"
VIAddVersionKey /LANG=0 "FileDescription" "ZabLab Setup"
VIAddVersionKey /LANG=0 "FileVersion" "${VERSION}"
VIAddVersionKey /LANG=0 "LegalCopyright" "The authors of ZabLab. Licensed under GPL-3.0-or-later."

!define UNINSTALL_KEY "Software\Microsoft\Windows\CurrentVersion\Uninstall\ZabLab"
!define FILE_TYPE "ZabLab.Document"

!define MULTIUSER_EXECUTIONLEVEL Highest
!define MULTIUSER_MUI
!define MULTIUSER_USE_PROGRAMFILES64
!define MULTIUSER_INSTALLMODE_COMMANDLINE
!define MULTIUSER_INSTALLMODE_INSTDIR "ZabLab"
!define MULTIUSER_INSTALLMODE_INSTDIR_REGISTRY_KEY "${UNINSTALL_KEY}"
!define MULTIUSER_INSTALLMODE_INSTDIR_REGISTRY_VALUENAME "InstallLocation"
!define MULTIUSER_INSTALLMODE_DEFAULT_REGISTRY_KEY "${UNINSTALL_KEY}"
!define MULTIUSER_INSTALLMODE_DEFAULT_REGISTRY_VALUENAME "InstallLocation"
!include MultiUser.nsh
!include FileFunc.nsh
!include MUI2.nsh
!include Integration.nsh

!define MUI_ICON "zablab.ico"
!define MUI_UNICON "zablab.ico"
; Through Explorer, so that ZabLab does not inherit the installer's administrator rights.
!define MUI_FINISHPAGE_RUN "$WINDIR\explorer.exe"
!define MUI_FINISHPAGE_RUN_PARAMETERS "$\"$SMPROGRAMS\ZabLab.lnk$\""
!insertmacro MULTIUSER_PAGE_INSTALLMODE
!insertmacro MUI_PAGE_DIRECTORY
!insertmacro MUI_PAGE_INSTFILES
!insertmacro MUI_PAGE_FINISH
!insertmacro MUI_UNPAGE_CONFIRM
!insertmacro MUI_UNPAGE_INSTFILES
!insertmacro MUI_LANGUAGE "English"
!insertmacro MUI_LANGUAGE "SimpChinese"
LangString FILE_TYPE_NAME ${LANG_ENGLISH} "ZabLab document"
LangString FILE_TYPE_NAME ${LANG_SIMPCHINESE} "ZabLab 文档"
LangString STILL_RUNS ${LANG_ENGLISH} "ZabLab is still running. Close it, and try again."
LangString STILL_RUNS ${LANG_SIMPCHINESE} "ZabLab 仍在运行。请先关闭它，然后重试。"

; Windows lets nobody write to a program that is running. Stopping here leaves the installed copy whole.
!macro StopIfRunning PROGRAM
    ${If} ${FileExists} "${PROGRAM}"
        ClearErrors
        FileOpen $1 "${PROGRAM}" a
        ${If} ${Errors}
            MessageBox MB_OK|MB_ICONSTOP "$(STILL_RUNS)" /SD IDOK
            Abort "$(STILL_RUNS)"
        ${EndIf}
        FileClose $1
    ${EndIf}
!macroend

Function .onInit
    ; NSIS drops a /D= that it cannot use, and would install somewhere else.
    System::Call 'kernel32::GetCommandLine() t .r0'
    ClearErrors
    ${GetOptions} $0 "/D=" $1
    ${IfNot} ${Errors}
    ${AndIf} $INSTDIR == ""
        Abort
    ${EndIf}
    Push $INSTDIR  ; from /D=, which MULTIUSER_INIT would overwrite
    !insertmacro MULTIUSER_INIT
    Pop $0
    ${If} $0 != ""
        StrCpy $INSTDIR $0
    ${EndIf}
FunctionEnd

Function un.onInit
    Push $INSTDIR
    !insertmacro MULTIUSER_UNINIT
    Pop $INSTDIR
    ReadRegStr $0 HKCU "${UNINSTALL_KEY}" "InstallLocation"
    ${If} $0 == $INSTDIR
        SetShellVarContext current
    ${EndIf}
FunctionEnd

Section
    ; An earlier version goes first, because it may have files that this one does not.
    ReadRegStr $0 SHCTX "${UNINSTALL_KEY}" "InstallLocation"
    ${If} $0 != ""
    ${AndIf} ${FileExists} "$0\uninstall.exe"
        !insertmacro StopIfRunning "$0\zablab.exe"
        !insertmacro StopIfRunning "$0\zab.exe"
        ExecWait '"$0\uninstall.exe" /S _?=$0'
        Delete "$0\uninstall.exe"
        RMDir "$0"
    ${EndIf}

    SetOutPath "$INSTDIR"
    File /r "${FOLDER}/*"
    WriteUninstaller "$INSTDIR\uninstall.exe"
    CreateShortcut "$SMPROGRAMS\ZabLab.lnk" "$INSTDIR\zablab.exe"

    WriteRegStr SHCTX "Software\Classes\.lab" "" "${FILE_TYPE}"
    WriteRegStr SHCTX "Software\Classes\.lab\OpenWithProgids" "${FILE_TYPE}" ""
    WriteRegStr SHCTX "Software\Classes\${FILE_TYPE}" "" "$(FILE_TYPE_NAME)"
    WriteRegStr SHCTX "Software\Classes\${FILE_TYPE}\DefaultIcon" "" '"$INSTDIR\zablab.exe",0'
    WriteRegStr SHCTX "Software\Classes\${FILE_TYPE}\shell\open\command" "" '"$INSTDIR\zablab.exe" "%1"'
    ${NotifyShell_AssocChanged}

    WriteRegStr SHCTX "${UNINSTALL_KEY}" "DisplayName" "ZabLab"
    WriteRegStr SHCTX "${UNINSTALL_KEY}" "DisplayVersion" "${VERSION}"
    WriteRegStr SHCTX "${UNINSTALL_KEY}" "DisplayIcon" "$INSTDIR\zablab.exe"
    WriteRegStr SHCTX "${UNINSTALL_KEY}" "InstallLocation" "$INSTDIR"
    WriteRegStr SHCTX "${UNINSTALL_KEY}" "UninstallString" '"$INSTDIR\uninstall.exe"'
    WriteRegStr SHCTX "${UNINSTALL_KEY}" "QuietUninstallString" '"$INSTDIR\uninstall.exe" /S'
    WriteRegDWORD SHCTX "${UNINSTALL_KEY}" "NoModify" 1
    WriteRegDWORD SHCTX "${UNINSTALL_KEY}" "NoRepair" 1
SectionEnd

; Settings and study progress stay.
Section Uninstall
    !insertmacro StopIfRunning "$INSTDIR\zablab.exe"
    !insertmacro StopIfRunning "$INSTDIR\zab.exe"
    !include "${REMOVE}"
    Delete "$INSTDIR\uninstall.exe"
    RMDir "$INSTDIR"
    Delete "$SMPROGRAMS\ZabLab.lnk"

    ReadRegStr $0 SHCTX "Software\Classes\.lab" ""
    ${If} $0 == "${FILE_TYPE}"  ; another program may have taken the extension since
        DeleteRegValue SHCTX "Software\Classes\.lab" ""
    ${EndIf}
    DeleteRegValue SHCTX "Software\Classes\.lab\OpenWithProgids" "${FILE_TYPE}"
    DeleteRegKey /ifempty SHCTX "Software\Classes\.lab\OpenWithProgids"
    DeleteRegKey /ifempty SHCTX "Software\Classes\.lab"
    DeleteRegKey SHCTX "Software\Classes\${FILE_TYPE}"
    DeleteRegKey SHCTX "${UNINSTALL_KEY}"
    ${NotifyShell_AssocChanged}
SectionEnd
