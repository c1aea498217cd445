# SPDX-License-Identifier: GPL-3.0-or-later
# What an installed ZabLab consists of, and the Debian package made of it (cpack -G DEB). `./lab package` calls both.

# zab_install_texts(lessons manual license): the folder for the lessons, and the one for the READMEs, the license and docs/.
function(zab_install_texts lessons manual license)
    install(DIRECTORY resources/lessons resources/scenarios resources/exhibits resources/questions resources/claims resources/challenges DESTINATION "${lessons}"
        FILES_MATCHING PATTERN "*.lab")
    install(FILES README.md README.zh_CN.md ${license} DESTINATION "${manual}")
    install(DIRECTORY docs DESTINATION "${manual}" PATTERN tools EXCLUDE)
endfunction()

# On Windows and macOS the texts lie as they do in a clone, so the manual's links to ../resources hold.
if(WIN32)
    install(TARGETS zab zablab RUNTIME DESTINATION .)
    zab_install_texts(resources . LICENSE)
    return()
elseif(APPLE)
    include("${CMAKE_CURRENT_LIST_DIR}/macos/bundle.cmake")
    zab_install_texts(zablab.app/Contents/Resources/resources zablab.app/Contents/Resources LICENSE)
    return()
endif()

include(GNUInstallDirs)
set(CMAKE_INSTALL_DOCDIR "${CMAKE_INSTALL_DATAROOTDIR}/doc/zablab")
install(TARGETS zab zablab RUNTIME)
zab_install_texts("${CMAKE_INSTALL_DATADIR}/zablab" "${CMAKE_INSTALL_DOCDIR}" app/package/copyright)

# Manuals and the list of changes are compressed, as Debian demands it.
find_program(GZIP gzip REQUIRED)
execute_process(COMMAND "${GZIP}" -9nc "${PROJECT_SOURCE_DIR}/CHANGELOG.md" OUTPUT_FILE "${PROJECT_BINARY_DIR}/changelog.gz"
    COMMAND_ERROR_IS_FATAL ANY)
install(FILES "${PROJECT_BINARY_DIR}/changelog.gz" DESTINATION "${CMAKE_INSTALL_DOCDIR}")
foreach(program zab zablab)
    install(CODE "set(PROGRAM [[$<TARGET_FILE:${program}>]])
        set(PAGE [[${CMAKE_CURRENT_LIST_DIR}/${program}.1]])
        set(OUT [[${PROJECT_BINARY_DIR}/${program}.1]])
        include([[${CMAKE_CURRENT_LIST_DIR}/man_page.cmake]])")
    install(FILES "${PROJECT_BINARY_DIR}/${program}.1.gz" DESTINATION "${CMAKE_INSTALL_MANDIR}/man1")
endforeach()
# The manual links to the lessons as ../resources.
file(MAKE_DIRECTORY "${PROJECT_BINARY_DIR}/links")
file(CREATE_LINK ../../zablab "${PROJECT_BINARY_DIR}/links/resources" SYMBOLIC)
install(FILES "${PROJECT_BINARY_DIR}/links/resources" DESTINATION "${CMAKE_INSTALL_DOCDIR}")
install(FILES app/package/zablab.desktop DESTINATION "${CMAKE_INSTALL_DATADIR}/applications")
install(FILES app/package/zablab.xml DESTINATION "${CMAKE_INSTALL_DATADIR}/mime/packages")
install(FILES resources/icons/zablab.svg DESTINATION "${CMAKE_INSTALL_DATADIR}/icons/hicolor/scalable/apps")

set(ZAB_MAINTAINER "ZabLab <zablab@zablab.invalid>" CACHE STRING "Who answers for the package: a name and an address")
set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_NAME zablab)
set(CPACK_PACKAGE_CONTACT "${ZAB_MAINTAINER}")
set(CPACK_PACKAGE_DIRECTORY "${PROJECT_BINARY_DIR}/packages")
set(CPACK_STRIP_FILES ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION education)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_DEPENDS "qt6-qpa-plugins")                                                   # loaded, not linked
set(CPACK_DEBIAN_PACKAGE_RECOMMENDS "bubblewrap, qt6-translations-l10n, qt6-wayland, fonts-inter, fonts-jetbrains-mono, fonts-dejavu-core, fonts-wqy-microhei")
set(CPACK_DEBIAN_PACKAGE_SUGGESTS "ffmpeg, fcitx5-frontend-qt6")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "visual ZooKeeper simulator for teaching")
set(CPACK_PACKAGE_DESCRIPTION "ZabLab runs a whole ZooKeeper ensemble in slow motion. You can watch every vote
and commit, crash servers, partition the network, and step backward. It
includes lessons on leader election and atomic broadcast in English and Chinese.")
include(CPack)
