// SPDX-License-Identifier: GPL-3.0-or-later
// The part of phrases_list.h about real clients (engine/runtime/host).
ZAB_PHRASE(aServedRelease, 1, QT_TRANSLATE_NOOP("Engine", "a supported release (%1)"))
