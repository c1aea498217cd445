// SPDX-License-Identifier: GPL-3.0-or-later
// A style sheet can name an image only by a file name, and Qt asks a plugin for files with an unknown suffix. This one
// is linked into the program, so it cannot be missing. icons.cpp implements it.
#pragma once

#include <QIconEnginePlugin>

/// Outside the namespace, because Q_IMPORT_PLUGIN takes a plain name.
class ZabIconPlugin : public QIconEnginePlugin {
    Q_OBJECT
    Q_PLUGIN_METADATA(IID "org.qt-project.Qt.QIconEngineFactoryInterface" FILE "icon_plugin.json")

public:
    QIconEngine* create(const QString& file) override;
};
