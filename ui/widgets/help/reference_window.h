// SPDX-License-Identifier: GPL-3.0-or-later
// "How ZooKeeper 3.8 works": the page (resources/ZOOKEEPER.md) that rules, lessons and sources cite by section, such as §3.4.
#pragma once

#include <QWidget>

#include <vector>

class QComboBox;
class QLabel;
class QLineEdit;
class QPushButton;
class QTextBrowser;
class QUrl;

namespace zab {

class Appearance;

/// A window of its own, which stays beside the lab. Find with Ctrl+F, a word or a section such as 3.4; go back with Alt+Left, larger and smaller with Ctrl and + or -.
class ReferenceWindow : public QWidget {
    Q_OBJECT

public:
    explicit ReferenceWindow(Appearance& appearance, QWidget* parent = nullptr);

    /// At that section, such as "3.4"; "" leaves the page where it was.
    void open(const QString& section);
    const QTextBrowser& page() const { return *m_page; }
    /// The section whose heading was passed last, such as "3.4".
    QString section() const;

protected:
    void changeEvent(QEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    struct Heading {
        QString section;   ///< "3.4"; empty above the first chapter
        int position;      ///< of its block in the document
    };
    void addKeys();
    void load();
    void dress();
    void goTo(const QString& section);
    void follow(const QUrl& link);
    void back();
    void find(bool backwards);
    bool findSection();
    void showHit();
    void showWhere();
    int top(int position) const;

    Appearance& m_appearance;
    QComboBox* m_contents;
    QPushButton* m_back;
    QLineEdit* m_find;
    QLabel* m_nothing;           ///< what was looked for is not there
    QTextBrowser* m_page;
    std::vector<Heading> m_headings;
    std::vector<int> m_way;      ///< where links were followed, as scrolled
    QString m_sought;            ///< looked for last
    QString m_wanted;            ///< asked for before the page was laid out
};

}  // namespace zab
