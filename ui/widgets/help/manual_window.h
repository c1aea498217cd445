// SPDX-License-Identifier: GPL-3.0-or-later
// Shows the manual. Rules, lessons and sources cite its page "How ZooKeeper works" by section, such as §3.4.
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
class ManualWindow : public QWidget {
    Q_OBJECT

public:
    explicit ManualWindow(Appearance& appearance, QWidget* parent = nullptr);

    /// A page such as "tour.md", at a section such as "3.4". Without a section, an open page stays where it was.
    void open(const QString& page, const QString& section = {});
    QString pageName() const { return m_name; }
    const QTextBrowser& page() const { return *m_page; }
    /// The section whose heading was passed last, such as "3.4".
    QString section() const;

signals:
    /// A link to a script that ships has been clicked.
    void scriptWanted(const QString& resource);

protected:
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    struct Heading {
        QString section;   ///< see manualAnchor()
        int position;      ///< of its block in the document
    };
    struct Place {
        QString page;
        int scrolled;
    };
    void addKeys();
    void load();
    void showPage(const QString& name);
    /// In a browser, they are not part of the program.
    void downloadImages();
    void fitImages();
    void goTo(const QString& section);
    void follow(const QUrl& link);
    void back();
    void find(bool backwards);
    bool findSection();
    void showHit();
    void showWhere();
    int top(int position) const;

    Appearance& m_appearance;
    QComboBox* m_pages;
    QComboBox* m_contents;
    QPushButton* m_back;
    QLineEdit* m_find;
    QLabel* m_nothing;           ///< what was looked for is not there
    QTextBrowser* m_page;
    std::vector<Heading> m_headings;
    std::vector<Place> m_way;    ///< where links were followed
    QString m_name;              ///< of the page that is shown
    QString m_sought;            ///< looked for last
    QString m_wanted;            ///< asked for before the page was laid out
};

}  // namespace zab
