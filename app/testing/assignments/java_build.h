// SPDX-License-Identifier: GPL-3.0-or-later
// Compiles a Java solution, once for all of its runs. Python does the work, in zab_java_build.py.
#pragma once

#include <QProcessEnvironment>

namespace zab {

/// `command` is valid only if both `failure` and `problem` are empty.
struct JavaBuild {
    QString command{};  ///< starts one contender; a JSON array
    QString failure{};  ///< the compiler's first error, as one sentence
    QString output{};   ///< all that the compiler says about the failure
    QString problem{};  ///< why it could not be compiled, which is not the student's fault
};

/// `scratch` has the shared code, and `file` is that of a Submission. Ctrl+C ends it, together with the compiler.
JavaBuild buildJava(const QString& python, const QString& scratch, const QString& file,
                    const QProcessEnvironment& environment);

}  // namespace zab
