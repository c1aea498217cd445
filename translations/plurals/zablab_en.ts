<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="en">
<context>
    <name>Stage</name>
    <message numerus="yes">
        <source>%n more clients at %1</source>
        <translation>
            <numerusform>%n more client at %1</numerusform>
            <numerusform>%n more clients at %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n clients</source>
        <translation>
            <numerusform>%n client</numerusform>
            <numerusform>%n clients</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>SituationText</name>
    <message numerus="yes">
        <source>%1&apos;s epoch has room for %n clients, because each session takes a zxid.</source>
        <translation>
            <numerusform>%1&apos;s epoch has room for %n client, because each session takes a zxid.</numerusform>
            <numerusform>%1&apos;s epoch has room for %n clients, because each session takes a zxid.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ViewText</name>
    <message numerus="yes">
        <source>the state of %n servers is unknown</source>
        <translation>
            <numerusform>the state of %n server is unknown</numerusform>
            <numerusform>the state of %n servers is unknown</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n connections</source>
        <translation>
            <numerusform>%n connection</numerusform>
            <numerusform>%n connections</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n writes behind</source>
        <translation>
            <numerusform>%n write behind</numerusform>
            <numerusform>%n writes behind</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n servers</source>
        <translation>
            <numerusform>%n server</numerusform>
            <numerusform>%n servers</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n clients</source>
        <translation>
            <numerusform>%n client</numerusform>
            <numerusform>%n clients</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more entries</source>
        <translation>
            <numerusform>%n more entry</numerusform>
            <numerusform>%n more entries</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n packets</source>
        <translation>
            <numerusform>%n packet</numerusform>
            <numerusform>%n packets</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n values</source>
        <translation>
            <numerusform>%n value</numerusform>
            <numerusform>%n values</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n packets held on cut links</source>
        <translation>
            <numerusform>%n packet held on a cut link</numerusform>
            <numerusform>%n packets held on cut links</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n packets held</source>
        <translation>
            <numerusform>%n packet held</numerusform>
            <numerusform>%n packets held</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more clients</source>
        <translation>
            <numerusform>%n more client</numerusform>
            <numerusform>%n more clients</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more znodes out of view</source>
        <translation>
            <numerusform>%n more znode out of view</numerusform>
            <numerusform>%n more znodes out of view</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n children</source>
        <translation>
            <numerusform>%n child</numerusform>
            <numerusform>%n children</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n servers differ</source>
        <translation>
            <numerusform>%n server differs</numerusform>
            <numerusform>%n servers differ</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more writes</source>
        <translation>
            <numerusform>%n more write</numerusform>
            <numerusform>%n more writes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>+%n writes</source>
        <translation>
            <numerusform>+%n write</numerusform>
            <numerusform>+%n writes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n calls waiting</source>
        <translation>
            <numerusform>%n call waiting</numerusform>
            <numerusform>%n calls waiting</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more servers</source>
        <translation>
            <numerusform>%n more server</numerusform>
            <numerusform>%n more servers</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more rounds</source>
        <translation>
            <numerusform>%n more round</numerusform>
            <numerusform>%n more rounds</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more times</source>
        <translation>
            <numerusform>%n more time</numerusform>
            <numerusform>%n more times</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n earlier steps are not shown.</source>
        <translation>
            <numerusform>%n earlier step is not shown.</numerusform>
            <numerusform>%n earlier steps are not shown.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>needs %n ACKs</source>
        <translation>
            <numerusform>needs %n ACK</numerusform>
            <numerusform>needs %n ACKs</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>zab</name>
    <message numerus="yes">
        <source>%n more faults lead to the same failure.</source>
        <translation>
            <numerusform>%n more fault leads to the same failure.</numerusform>
            <numerusform>%n more faults lead to the same failure.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n faults could not be placed, because the program did not send the request again:</source>
        <translation>
            <numerusform>%n fault could not be placed, because the program did not send the request again:</numerusform>
            <numerusform>%n faults could not be placed, because the program did not send the request again:</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The budget ran out with %n faults left. Raise --budget or --jobs, or try another --seed.</source>
        <translation>
            <numerusform>The budget ran out with %n fault left. Raise --budget or --jobs, or try another --seed.</numerusform>
            <numerusform>The budget ran out with %n faults left. Raise --budget or --jobs, or try another --seed.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>zab::PlotPanel</name>
    <message numerus="yes">
        <source>%n packets</source>
        <translation>
            <numerusform>%n packet</numerusform>
            <numerusform>%n packets</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Recreation</name>
    <message numerus="yes">
        <source>The original script differed from the logs in %n ways.</source>
        <translation>
            <numerusform>The original script differed from the logs in %n way.</numerusform>
            <numerusform>The original script differed from the logs in %n ways.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>zab::SummaryPanel</name>
    <message numerus="yes">
        <source>The views leave out %n older events.</source>
        <translation>
            <numerusform>The views leave out %n older event.</numerusform>
            <numerusform>The views leave out %n older events.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Live</name>
    <message numerus="yes">
        <source>The leader at %1 has %n synced followers.</source>
        <translation>
            <numerusform>The leader at %1 has %n synced follower.</numerusform>
            <numerusform>The leader at %1 has %n synced followers.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Incident</name>
    <message numerus="yes">
        <source>The input has %n lines, but ZabLab recognizes none as a ZooKeeper server&apos;s or client&apos;s: give it zookeeper.out, the logs folder, or whole lines with their stack traces.</source>
        <translation>
            <numerusform>The input has %n line, but ZabLab does not recognize it as a ZooKeeper server&apos;s or client&apos;s: give it zookeeper.out, the logs folder, or whole lines with their stack traces.</numerusform>
            <numerusform>The input has %n lines, but ZabLab recognizes none as a ZooKeeper server&apos;s or client&apos;s: give it zookeeper.out, the logs folder, or whole lines with their stack traces.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n elections failed, which took about %1.</source>
        <translation>
            <numerusform>%n election failed, which took about %1.</numerusform>
            <numerusform>%n elections failed, which took about %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>There are %n more cases like this.</source>
        <translation>
            <numerusform>There is %n more case like this.</numerusform>
            <numerusform>There are %n more cases like this.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n events were left out to save memory. Counts and times may be wrong, so try a shorter period.</source>
        <translation>
            <numerusform>%n event was left out to save memory. Counts and times may be wrong, so try a shorter period.</numerusform>
            <numerusform>%n events were left out to save memory. Counts and times may be wrong, so try a shorter period.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The data directories hold %n transactions, up to zxid %1.</source>
        <translation>
            <numerusform>The data directories hold %n transaction, up to zxid %1.</numerusform>
            <numerusform>The data directories hold %n transactions, up to zxid %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>A former leader wrote %n &quot;Expiring session&quot; lines after it had lost its quorum. They had no effect.</source>
        <translation>
            <numerusform>A former leader wrote %n &quot;Expiring session&quot; line after it had lost its quorum. It had no effect.</numerusform>
            <numerusform>A former leader wrote %n &quot;Expiring session&quot; lines after it had lost its quorum. They had no effect.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n sessions expired. An expired session loses its ephemeral znodes and locks.</source>
        <translation>
            <numerusform>%n session expired. An expired session loses its ephemeral znodes and locks.</numerusform>
            <numerusform>%n sessions expired. An expired session loses its ephemeral znodes and locks.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 refused client %2 %n times from %3 to %4. It had seen zxid %5, and is refused until a server gets that far or the client opens a new session.</source>
        <translation>
            <numerusform>%1 refused client %2 %n time from %3 to %4. It had seen zxid %5, and is refused until a server gets that far or the client opens a new session.</numerusform>
            <numerusform>%1 refused client %2 %n times from %3 to %4. It had seen zxid %5, and is refused until a server gets that far or the client opens a new session.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n lines were not understood.</source>
        <translation>
            <numerusform>%n line was not understood.</numerusform>
            <numerusform>%n lines were not understood.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The input has %n lines.</source>
        <translation>
            <numerusform>The input has %n line.</numerusform>
            <numerusform>The input has %n lines.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n log entries were left out because their server is unknown.</source>
        <translation>
            <numerusform>%n log entry was left out because its server is unknown.</numerusform>
            <numerusform>%n log entries were left out because their server is unknown.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The timeline and --json have %n more events.</source>
        <translation>
            <numerusform>The timeline and --json have %n more event.</numerusform>
            <numerusform>The timeline and --json have %n more events.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 tried to expire %n sessions, but no longer had a quorum.</source>
        <translation>
            <numerusform>%1 tried to expire %n session, but no longer had a quorum.</numerusform>
            <numerusform>%1 tried to expire %n sessions, but no longer had a quorum.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>There are %n smaller problems with other causes.</source>
        <translation>
            <numerusform>There is %n smaller problem with another cause.</numerusform>
            <numerusform>There are %n smaller problems with other causes.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more files could not be read in full.</source>
        <translation>
            <numerusform>%n more file could not be read in full.</numerusform>
            <numerusform>%n more files could not be read in full.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n log entries were read but not interpreted.</source>
        <translation>
            <numerusform>%n log entry was read but not interpreted.</numerusform>
            <numerusform>%n log entries were read but not interpreted.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more log entries are not shown here. See zab incident --json for more.</source>
        <translation>
            <numerusform>%n more log entry is not shown here. See zab incident --json for more.</numerusform>
            <numerusform>%n more log entries are not shown here. See zab incident --json for more.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>zab::HomePage</name>
    <message numerus="yes">
        <source>%n skills</source>
        <translation>
            <numerusform>%n skill</numerusform>
            <numerusform>%n skills</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n questions that you missed</source>
        <translation>
            <numerusform>%n question that you missed</numerusform>
            <numerusform>%n questions that you missed</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n claims that you missed</source>
        <translation>
            <numerusform>%n claim that you missed</numerusform>
            <numerusform>%n claims that you missed</numerusform>
        </translation>
    </message>
</context>
</TS>
