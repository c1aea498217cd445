// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/testing/assignments/submissions.h"

#include "app/testing/sweep/diagnosis.h"
#include "engine/core/files/text_encoding.h"
#include "ui/features/files/lab_file.h"

#include <QCoreApplication>
#include <QDir>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>

namespace zab {
namespace {

QStringList firstFewFiles(const QStringList& files) {
    constexpr qsizetype kMostFiles = 20;
    return files.size() > kMostFiles ? files.first(kMostFiles) << QStringLiteral("...") : files;
}

class SubmissionText {
    Q_DECLARE_TR_FUNCTIONS(Assignment)
public:
    /// `trouble` has the arguments of a Trouble in zab_handed_in.py.
    static QString of(const QStringList& trouble, const QString& encoding = {}) {
        if (trouble.isEmpty()) return {};
        const QString kind = trouble.value(0), path = trouble.value(1), detail = trouble.value(2);
        const QString javaFile = trouble.value(3);
        if (kind == u"missing" && !javaFile.isEmpty())
            return tr("There is no %1 or %2 in '%3', and no other Python or Java file.").arg(detail, javaFile, path);
        if (kind == u"misnamed" && !javaFile.isEmpty())
            return tr("'%1' may be the solution, but it is not a .py or .java file. Check it, and save its code as %2 "
                      "or %3.")
                .arg(path, detail, javaFile);
        if (kind == u"missing") return tr("There is no %1 in '%2', and no other Python file.").arg(detail, path);
        if (kind == u"helper") return tr("'%1' is a helper module of '%2', which has its own row.").arg(path, detail);
        if (kind == u"several")
            return tr("Several files could be the solution, so grade the right one by itself: %1.")
                .arg(firstFewFiles(trouble.mid(1)).join(QLatin1String(", ")));
        if (kind == u"misnamed")
            return tr("'%1' may be the solution, but it is not a .py file. Check it, and save its code as %2.")
                .arg(path, detail);
        if (kind == u"class") return tr("'%1' has the work of several students, so grade it as a class.").arg(path);
        if (kind == u"versions")
            return tr("'%1' and '%2' are different versions of one file. Remove one.").arg(path, detail);
        if (kind == u"archive")
            return tr("Cannot unpack '%1': the archive is damaged, has a password, or is neither zip nor tar.")
                .arg(path);
        if (kind == u"large") return tr("'%1' is larger than the limit of %2 MB.").arg(path, detail);
        if (kind == u"many") return tr("'%1' has more than %2 files and folders.").arg(path, detail);
        if (kind == u"archives") return tr("'%1' has more than %2 archives.").arg(path, detail);
        if (kind == u"special") return tr("'%1' is not a regular file.").arg(path);
        if (kind == u"undecoded") return undecodedSentence(path, encoding);
        if (kind == u"undecoded name")
            return tr("The student's name in '%1' cannot be decoded, so rename it, or name its encoding, as in "
                      "--encoding %2.")
                .arg(path, files::offeredEncodings().first());
        if (kind == u"no encoding") return tr("Python does not know the encoding '%1'.").arg(path);
        if (kind == u"no class") return tr("'%1' is not a folder or an archive.").arg(path);
        return tr("Cannot read '%1': %2.").arg(path, detail);
    }
};

}  // namespace

std::vector<Submission> findSubmissions(const SubmissionSearch& search, const QString& path, HandedInBy who,
                                        QString& problem) {
    const QJsonObject request{{"path", QDir::toNativeSeparators(path)},
                              {"isClass", who == HandedInBy::Class},
                              {"wanted", search.solutionFile},
                              {"wantedJava", search.javaFile},
                              {"ignored", search.ignored},
                              {"encoding", search.encoding},
                              {"copies", search.copies}};
    QProcess python;
    python.start(search.python, {"-X", "utf8", QDir(search.scratch).filePath(QStringLiteral("zab_submissions.py"))});
    python.write(QJsonDocument(request).toJson());
    python.closeWriteChannel();
    python.waitForFinished(-1);
    const QVariantMap reply = QJsonDocument::fromJson(python.readAllStandardOutput()).object().toVariantMap();
    std::vector<Submission> submissions;
    for (const QVariant& one : reply["rows"].toList()) {
        const QVariantMap row = one.toMap();
        const QStringList trouble = row["trouble"].toStringList();
        submissions.push_back({row["student"].toString(), row["file"].toString(), row["origin"].toString(),
                               firstFewFiles(row["others"].toStringList()),
                               SubmissionText::of(trouble, search.encoding),
                               trouble.value(0) == u"missing" || trouble.value(0) == u"helper",
                               reply["folder"].toString(), row["copy"].toString()});
    }
    if (reply.isEmpty()) {
        const QString error = lastWordsOf(QString::fromUtf8(python.readAllStandardError()));
        problem = SubmissionText::of({"unreadable", path, error.isEmpty() ? python.errorString() : error});
    } else if (reply.contains("trouble")) {
        problem = SubmissionText::of(reply["trouble"].toStringList());
    } else if (submissions.empty()) {
        problem = SubmissionText::tr("There are no submissions in '%1'.").arg(path);
    }
    return submissions;
}

}  // namespace zab
