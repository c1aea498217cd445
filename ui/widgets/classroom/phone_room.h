// SPDX-License-Identifier: GPL-3.0-or-later
// The phones of a class: they show the stage and the sentence, and vote. No socket exists until the lecturer has chosen
// an address.
#pragma once

#include "ui/features/phones/phone_question.h"
#include "ui/features/phones/phone_site.h"
#include "ui/widgets/shell/workbench.h"

#include <QElapsedTimer>
#include <QObject>
#include <QPointer>
#include <QTimer>

#include <memory>
#include <vector>

class QAction;
class QHostAddress;
class QWidget;

namespace zab {

class PhoneCover;
class PhoneDialog;
class PhoneServer;
class Shell;

class PhoneRoom : public QObject {
    Q_OBJECT

public:
    explicit PhoneRoom(Shell& shell);
    ~PhoneRoom() override;

    // These setters are safe to call while the server is off, and cheap to call with an unchanged value.
    void setQuestion(const PhoneQuestion& question);
    /// The large text below the stage, as plain text.
    void setSentence(const QString& sentence);
    /// Phones show nothing.
    void setBlank(bool blank);

    /// Pages that are open now: those that were heard of within PhoneSite::kSilence.
    int phones() const { return m_told.phones; }
    /// Returns the address in the QR code, or an empty string while the server is off.
    QString url() const;
    /// Returns nullptr unless the QR code is shown.
    const PhoneCover* shownCover() const;

signals:
    /// All votes so far, one count for each option. At most ten times a second, so the last ones may come just after
    /// the question was closed.
    void voted(quint64 id, std::vector<int> counts);
    void phonesChanged();
    void coverChanged();
    /// Phones can now join, or no longer.
    void listeningChanged(bool isListening);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void askForAddress();
    void start(const QHostAddress& address);
    void stop();
    void retranslate();
    void publish();
    void tellTally();
    void pictureChanged();
    bool wantsPicture() const;
    void grabSoon();
    void grab();

    const Appearance& m_appearance;
    QWidget& m_window;
    QPointer<QWidget> m_picture;
    QPointer<PhoneCover> m_cover;
    QPointer<PhoneDialog> m_dialog;
    std::unique_ptr<PhoneServer> m_server;
    QAction *m_switch = nullptr,
            *m_showCode = nullptr;  ///< switching off and on again gives another address, and no votes
    PhoneContent m_content;
    PhoneTally m_told;
    QTimer m_grabTimer{this};
    QElapsedTimer m_sinceGrab;
    bool m_stale = true;  ///< the phones do not have the present picture
};

}  // namespace zab
