# SPDX-License-Identifier: GPL-3.0-or-later
# Makes zablab an app bundle with zab inside, in the build folder as well as when it is installed.
set(icon "${CMAKE_CURRENT_LIST_DIR}/zablab.icns")
set(chinese "${CMAKE_CURRENT_LIST_DIR}/InfoPlist.strings")
target_sources(zablab PRIVATE "${icon}" "${chinese}")
set_source_files_properties("${icon}" PROPERTIES MACOSX_PACKAGE_LOCATION Resources)
set_source_files_properties("${chinese}" PROPERTIES MACOSX_PACKAGE_LOCATION Resources/zh-Hans.lproj)
set_target_properties(zablab PROPERTIES
    MACOSX_BUNDLE ON
    MACOSX_BUNDLE_INFO_PLIST "${CMAKE_CURRENT_LIST_DIR}/Info.plist.in"
    MACOSX_BUNDLE_BUNDLE_VERSION "${PROJECT_VERSION}")

# The app looks for zab beside itself. The tests and the manual expect both programs at the top of the build folder.
set(programs zablab.app/Contents/MacOS)
add_custom_command(TARGET zab POST_BUILD VERBATIM
    COMMAND "${CMAKE_COMMAND}" -E make_directory "${PROJECT_BINARY_DIR}/${programs}"
    COMMAND "${CMAKE_COMMAND}" -E copy "$<TARGET_FILE:zab>" "${PROJECT_BINARY_DIR}/${programs}")
file(CREATE_LINK ${programs}/zablab "${PROJECT_BINARY_DIR}/zablab" SYMBOLIC)

install(TARGETS zablab BUNDLE DESTINATION .)
# Installing the bundle brings the copy of zab along, which still has the library paths of the build folder.
install(CODE "file(REMOVE \"\$ENV{DESTDIR}\${CMAKE_INSTALL_PREFIX}/${programs}/zab\")")
install(TARGETS zab RUNTIME DESTINATION ${programs})
