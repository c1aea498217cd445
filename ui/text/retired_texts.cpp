// SPDX-License-Identifier: GPL-3.0-or-later
// Texts that the lessons no longer have, but saved documents do. Listing them keeps their translations.
#include <QtGlobal>

#include <array>

namespace zab {

[[maybe_unused]] constexpr std::array kRetiredTexts{
    QT_TRANSLATE_NOOP("Lesson", "Yes, it waits for five"),
    QT_TRANSLATE_NOOP("Lesson", "No, it waits for two"),
    QT_TRANSLATE_NOOP("Lesson", "No, it waits for three"),
    QT_TRANSLATE_NOOP("Lesson", "Which servers know the session of C1? Look at the first entry of each log."),
    QT_TRANSLATE_NOOP(
        "Lesson",
        "Point at the owner of /here, and at the line from C1 to S3. Many take a session for a TCP connection."),
    QT_TRANSLATE_NOOP(
        "Lesson",
        "Point at how long C1 has been silent. Expect no, since the server sees the connection close. Ask what that means for a lock."),
};

}  // namespace zab
