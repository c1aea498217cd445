// SPDX-License-Identifier: GPL-3.0-or-later
// The part of phrases_list.h about files and data directories (engine/files, engine/host).
