# SPDX-License-Identifier: GPL-3.0-or-later
# Runs at installation. It puts the --help of PROGRAM in the place of @HELP@ in PAGE, and compresses that to OUT.gz.

execute_process(
    COMMAND "${CMAKE_COMMAND}" -E env LC_ALL=C.UTF-8 LANGUAGE=en QT_QPA_PLATFORM=offscreen
        "XDG_CONFIG_HOME=${OUT}.no-settings" "${PROGRAM}" --help
    OUTPUT_VARIABLE HELP COMMAND_ERROR_IS_FATAL ANY)

# The page has its own introduction, so only the indented lines count.
string(REGEX REPLACE "\n[^ \n][^\n]*" "" HELP "\n${HELP}")
string(REPLACE "\\" "\\e" HELP "${HELP}")
string(REGEX REPLACE "(\n +)(['.])" "\\1\\\\&\\2" HELP "${HELP}")
# A sentence that is less indented than the text of an option is a paragraph of its own.
string(REGEX REPLACE "(\n      -[^\n]*|\n        [^\n]*)\n      ([A-Z])" "\\1\n.PP\n\\2" HELP "${HELP}")
string(REGEX REPLACE "\n  (zab [^\n]*)" "\n.SS \\1" HELP "${HELP}")
string(REGEX REPLACE "\n(  |      )((-|FILE)[^ \n]*( [^ \n]+)*)(  +|\n +)" "\n.TP\n.B \\2\n" HELP "${HELP}")
string(REGEX REPLACE "\n[ \n]+" "\n" HELP "${HELP}")
string(REPLACE "-" "\\-" HELP "${HELP}")
string(STRIP "${HELP}" HELP)

configure_file("${PAGE}" "${OUT}" @ONLY)
execute_process(COMMAND gzip -9nf "${OUT}" COMMAND_ERROR_IS_FATAL ANY)
