// SPDX-License-Identifier: GPL-3.0-or-later
// Joins a Watcher to the window: what it sees goes to the views, and it reads the znodes that the user looks at.
#pragma once

#include "engine/real_ensemble/live/hosts.h"

#include <QStringList>
#include <QTimer>

#include <functional>
#include <memory>
#include <set>

namespace zab {

class ObservedClient;
class Shell;
namespace real::live {
class Watcher;
}

class Attachment : public QObject {
    Q_OBJECT
public:
    explicit Attachment(Shell& shell);
    ~Attachment() override;

    void attach(const real::live::Hosts& hosts);
    /// Stops watching. The observations so far stay on screen.
    void detach();
    bool isAttached() const;
    /// Whether the views show the watched ensemble, either live or as it was when it was detached.
    bool isShown() const { return m_isShown; }
    /// Whether there are observations to save. They last until the next attach(), even if another run is opened.
    bool hasSeen() const { return m_watcher != nullptr; }
    bool hasUnsaved() const;
    /// Writes in the background, even if the app quits. Then posts a message, and calls `then` on success.
    void save(const QString& path, const std::function<void()>& then = {});
    void saveByDialog(const std::function<void()>& then = {});
    /// Calls `then` once the user has saved what was seen, or has given it up.
    void askToSave(const std::function<void()>& then);
    /// Emits Documents::failed() if the file is bad.
    void replay(const QString& path);

private:
    QString title() const;
    void showFromStart();
    void stop();
    void followUser();
    void showWarnings();

    Shell& m_shell;
    ObservedClient& m_observed;
    std::unique_ptr<real::live::Watcher> m_watcher;
    std::set<std::string> m_toggled;  ///< These were the Tree view's toggles at the last followUser().
    QStringList m_warned;
    std::size_t m_savedSize = 0;
    bool m_isReopening = false, m_isShown = false;
    QTimer m_looking;
};

}  // namespace zab
