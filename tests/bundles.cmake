# SPDX-License-Identifier: GPL-3.0-or-later
# Several tests in one compiler call: six of seven functions that a test compiles are templates which its neighbours compile too.

# zab_bundle(target source...): one program with each source in a namespace of its own. A link to it has the name of each test, and runs that test.
function(zab_bundle target)
    foreach(source IN LISTS ARGN)
        get_filename_component(name "${source}" NAME_WE)
        file(STRINGS "${source}" includes REGEX "^#include (<|.*\\.h\")")
        list(TRANSFORM includes REPLACE " *//.*" "")
        list(APPEND headers ${includes})
        string(APPEND tests "namespace ${name} {\n#include \"${source}\"\n}\n")
        string(APPEND calls "    if (name.ends_with(\"${name}\") || name.ends_with(\"${name}.exe\")) return ${name}::main(argc, argv);\n")
        file(CREATE_LINK ${target}${CMAKE_EXECUTABLE_SUFFIX} "${CMAKE_CURRENT_BINARY_DIR}/${name}${CMAKE_EXECUTABLE_SUFFIX}" SYMBOLIC)
        add_library(${name} INTERFACE "${source}")
        add_dependencies(${name} ${target})
    endforeach()
    list(REMOVE_DUPLICATES headers)
    list(FILTER headers EXCLUDE REGEX "s_list\\.h")  # lists of macro calls, which belong where they stand
    # What the output of a newer moc includes must not land in a test's namespace either.
    foreach(header IN ITEMS <QtCore/qtmochelpers.h> <QtCore/qxptype_traits.h>)
        list(APPEND headers "#if __has_include(${header})\n#include ${header}\n#endif")
    endforeach()
    list(JOIN headers "\n" headers)
    file(CONFIGURE OUTPUT ${target}.cpp @ONLY CONTENT
        "@headers@\n@tests@int main(int argc, char** argv) {\n    const std::string_view name = argv[0];\n@calls@    return 2;\n}\n")
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${ARGN})  # a test may get another include
    add_executable(${target} "${CMAKE_CURRENT_BINARY_DIR}/${target}.cpp")
endfunction()
