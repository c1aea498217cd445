# SPDX-License-Identifier: GPL-3.0-or-later
# Gives both programs their icon, version information, and manifest.
enable_language(RC)

function(zab_describe_for_windows program description)
    configure_file("${CMAKE_CURRENT_LIST_DIR}/program.rc.in" ${program}.rc @ONLY)
    add_library(${program}_rc OBJECT "${PROJECT_BINARY_DIR}/${program}.rc")
    set_target_properties(${program}_rc PROPERTIES COMPILE_OPTIONS "")  # they are meant for the C++ compiler
    target_link_libraries(${program} PRIVATE ${program}_rc)
    target_link_options(${program} PRIVATE $<$<BOOL:${MSVC}>:/MANIFEST:NO>)
endfunction()

zab_describe_for_windows(zablab "ZabLab")
zab_describe_for_windows(zab "ZabLab command-line tool")
set_target_properties(zablab PROPERTIES WIN32_EXECUTABLE ON)  # opens no console window
