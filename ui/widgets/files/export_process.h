// SPDX-License-Identifier: GPL-3.0-or-later
// On the desktop, File > Export passes the document's text to a zab process. The window stays responsive, and keeps its
// language while zab writes both languages.
#pragma once

namespace zab {

class Shell;

void addExportByProcess(Shell& shell);

}  // namespace zab
