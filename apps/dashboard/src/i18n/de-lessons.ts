/*
 * The German texts of the lessons: each one below its English text.
 *
 * Change only the German text. What is in {…}, between **…** and between the round brackets of a link stays as it is, but may
 * move within the sentence. A label such as **Kill** stays in English here: the page shows its German label instead.
 * When an English text has changed, a test of `@quorate/dashboard` names it.
 */
export const lessonsInGerman: Readonly<Record<string, string>> = {
  'Elect a leader': 'Einen Leader wählen',
  'Three computers, called *nodes*, keep the same data. One of them is the leader, with the crown: every change goes through it. The other two are followers.':
    'Drei Computer, *Knoten* genannt, haben dieselben Daten. Einer von ihnen ist der Leader, mit der Krone: Jede Änderung geht über ihn. Die anderen beiden sind Follower.',
  'The dots between the nodes are messages. With them the leader shows that it is alive. Each follower has a timer, drawn as a ring around it. Every message of the leader restarts the timer.':
    'Die Punkte zwischen den Knoten sind Nachrichten. Mit ihnen zeigt der Leader, dass er funktioniert. Jeder Follower hat einen Timer, der als Ring um ihn abläuft. Jede Nachricht des Leaders startet den Timer neu.',
  '{leader} is the leader, and will stop in a moment. Who will be the next leader?':
    '{leader} ist der Leader und wird gleich angehalten. Wer wird der nächste Leader?',
  'The follower whose timer ends first': 'Der Follower, dessen Timer zuerst abläuft',
  'Always {a}, because it comes first': 'Immer {a}, weil er der erste ist',
  'No node, until {leader} is back': 'Keiner, bis {leader} zurück ist',
  'The follower whose timer ends first votes for itself and asks the others for their votes. With one more vote it has two of three, and is the leader.':
    'Der Follower, dessen Timer zuerst abläuft, stimmt für sich selbst und bittet die anderen um ihre Stimmen. Mit einer weiteren Stimme hat er zwei von drei und ist der Leader.',
  'Click {leader} in the ring. In the panel that opens, click **Pause**, then **Confirm pause {leader}**. Close the panel, so that you see the whole ring.':
    'Klicken Sie im Ring auf {leader}. Klicken Sie in der Spalte, die sich öffnet, auf **Pause**, dann auf **Confirm pause {leader}**. Schließen Sie die Spalte, damit Sie den ganzen Ring sehen.',
  'There is a new leader. The election has begun a new *term*. Terms are numbered 1, 2, 3, …, and the number is on the edge of each node.':
    'Es gibt einen neuen Leader. Mit der Wahl hat ein neuer *Term* begonnen. Terme haben die Nummern 1, 2, 3, …, und die Nummer steht am Rand jedes Knotens.',
  '{leader} was paused during the election, and still believes that it is the leader. What happens when it continues?':
    '{leader} war während der Wahl angehalten und glaubt noch, dass er der Leader ist. Was geschieht, wenn er weiterläuft?',
  '{leader} becomes a follower': '{leader} wird Follower',
  '{leader} is the leader again': '{leader} ist wieder der Leader',
  'There are two leaders from now on': 'Von jetzt an gibt es zwei Leader',
  'Every message contains the term of its sender. A leader that hears of a higher term becomes a follower.':
    'Jede Nachricht enthält den Term ihres Absenders. Ein Leader, der von einem höheren Term erfährt, wird Follower.',
  'Click {leader} in the ring again, then **Resume**.':
    'Klicken Sie im Ring wieder auf {leader}, dann auf **Resume**.',
  'All three nodes have the same leader and the same term again.':
    'Alle drei Knoten haben wieder denselben Leader und denselben Term.',
  'A leader needs the votes of a *majority*, which is more than half: two of three nodes.':
    'Ein Leader braucht die Stimmen einer *Mehrheit*. Das ist mehr als die Hälfte: zwei von drei Knoten.',
  'Each node has one vote in each term. Two candidates cannot both get two of three votes, so a term never has two leaders.':
    'Jeder Knoten hat in jedem Term eine Stimme. Zwei Kandidaten können nicht beide zwei von drei Stimmen bekommen. Deshalb hat ein Term nie zwei Leader.',

  'Commit a write': 'Einen Schreibvorgang committen',
  'Each node has a *log* on its disk: a list of all changes, in their order. A change in this list is called an *entry*.':
    'Jeder Knoten hat ein *Log* auf seiner Platte: eine Liste aller Änderungen in ihrer Reihenfolge. Eine Änderung in dieser Liste heißt *Eintrag*.',
  'When you write something, the leader adds an entry to its log and sends it to the followers. They store it in their logs too.':
    'Wenn Sie etwas schreiben, hängt der Leader einen Eintrag an sein Log an und sendet ihn an die Follower. Auch sie speichern ihn in ihrem Log.',
  'How many of the three nodes must have stored your entry before the leader may answer “done”?':
    'Wie viele der drei Knoten müssen Ihren Eintrag gespeichert haben, bevor der Leader „erledigt“ antworten darf?',
  Two: 'Zwei',
  'One: the leader itself': 'Einer: der Leader selbst',
  'All three': 'Alle drei',
  'Two of three are a majority. One would be too few: its disk could fail. With three, a single broken node would stop all writes.':
    'Zwei von drei sind eine Mehrheit. Einer wäre zu wenig: Seine Platte könnte ausfallen. Wären alle drei nötig, könnte ein einziger defekter Knoten jedes Schreiben verhindern.',
  'Under **Keys**, enter “lessons/colour” as **Key** and “blue” as **Value**. Then click **Set**.':
    'Geben Sie unter **Keys** bei **Key** „lessons/colour“ und bei **Value** „blue“ ein. Klicken Sie dann auf **Set**.',
  'A majority has stored the entry. Such an entry is called *committed*. Under **Nodes**, the column **Commit** counts the committed entries. The first ones are from the start of the cluster.':
    'Eine Mehrheit hat den Eintrag gespeichert. Ein solcher Eintrag heißt *committet*. Unter **Nodes** zählt die Spalte **Commit** die committeten Einträge. Die ersten stammen vom Start des Clusters.',
  'Now {a} fails. Can you still write?': 'Jetzt fällt {a} aus. Können Sie noch schreiben?',
  'Yes, the other two are enough': 'Ja, die anderen beiden genügen',
  'No, one copy would be missing': 'Nein, eine Kopie würde fehlen',
  'Yes, but {a} will never get the new entry': 'Ja, aber {a} bekommt den neuen Eintrag nie',
  '{leader} and {b} are still a majority.': '{leader} und {b} sind immer noch eine Mehrheit.',
  'Under **Nodes**, click **···** in the row of {a}, then **Kill**, then **Confirm kill {a}**. After that, set “lessons/colour” to “red”.':
    'Klicken Sie unter **Nodes** in der Zeile von {a} auf **···**, dann auf **Kill**, dann auf **Confirm kill {a}**. Setzen Sie danach „lessons/colour“ auf „red“.',
  'The entry is committed, although {a} does not have it.':
    'Der Eintrag ist committet, obwohl {a} ihn nicht hat.',
  'Click **···** in the row of {a}, then **Start**. Watch its column **Commit**.':
    'Klicken Sie in der Zeile von {a} auf **···**, dann auf **Start**. Beobachten Sie dort die Spalte **Commit**.',
  'The leader has sent {a} the entry that it had missed.':
    'Der Leader hat {a} den Eintrag gesendet, der dort fehlte.',
  'Committed means: stored by a majority of the nodes. Not necessarily by all of them.':
    'Committet heißt: von einer Mehrheit der Knoten gespeichert. Nicht unbedingt von allen.',
  'A write is answered only when its entry is committed.':
    'Ein Schreibvorgang wird erst beantwortet, wenn sein Eintrag committet ist.',

  'Without a majority': 'Ohne Mehrheit',
  'One of three nodes may fail, and the cluster continues. Now two of them will fail.':
    'Einer von drei Knoten darf ausfallen, und der Cluster arbeitet weiter. Jetzt fallen zwei aus.',
  '{a} and {b} will fail. {leader}, the leader, still works. Can it commit a write alone?':
    '{a} und {b} werden ausfallen. {leader}, der Leader, läuft weiter. Kann er allein einen Schreibvorgang committen?',
  No: 'Nein',
  'Yes, because it is the leader': 'Ja, weil er der Leader ist',
  'Yes, but only one': 'Ja, aber nur einen',
  'An entry is committed when two of three nodes have stored it, and {leader} is only one.':
    'Ein Eintrag ist committet, wenn zwei von drei Knoten ihn gespeichert haben, und {leader} ist nur einer.',
  'Under **Nodes**, click **···** in the row of {a}, then **Kill**, and confirm. Do the same with {b}. This time the page asks you to type its name, because the cluster will stop.':
    'Klicken Sie unter **Nodes** in der Zeile von {a} auf **···**, dann auf **Kill**, und bestätigen Sie. Tun Sie dasselbe mit {b}. Diesmal müssen Sie seinen Namen eingeben, weil der Cluster stehen bleiben wird.',
  'The cluster accepts no writes now: under **Keys**, a note says so. After a moment, {leader} also gives up its role as the leader. Nothing that was committed is lost. The cluster only waits.':
    'Jetzt kann niemand schreiben: Unter **Keys** steht ein Hinweis. Nach kurzer Zeit gibt auch {leader} seine Rolle als Leader auf. Nichts, was committet war, ist verloren. Der Cluster wartet nur.',
  'How many nodes must come back before you can write again?':
    'Wie viele Knoten müssen zurückkommen, bevor Sie wieder schreiben können?',
  One: 'Einer',
  'With one more node, two of three work. That is a majority.':
    'Mit einem weiteren Knoten laufen zwei von drei. Das ist eine Mehrheit.',
  'Click **···** in the row of {a}, then **Start**.':
    'Klicken Sie in der Zeile von {a} auf **···**, dann auf **Start**.',
  'There is a leader again, and you can write, although {b} is still down.':
    'Es gibt wieder einen Leader, und Sie können schreiben, obwohl {b} noch nicht läuft.',
  'Without a majority there is no leader, and nothing can be committed.':
    'Ohne Mehrheit gibt es keinen Leader, und nichts kann committet werden.',
  'Raft prefers to wait. If single nodes accepted writes, two of them could accept different ones, and one would have to be thrown away later.':
    'Raft wartet lieber. Wenn einzelne Knoten Schreibvorgänge annehmen würden, könnten zwei von ihnen Verschiedenes annehmen, und eines davon müsste später verworfen werden.',

  'The leader fails after a write': 'Der Leader fällt nach einem Schreibvorgang aus',
  'Every write goes through the leader. So is a write lost when the leader fails directly after it?':
    'Jeder Schreibvorgang geht über den Leader. Ist er also verloren, wenn der Leader direkt danach ausfällt?',
  'Under **Keys**, enter “lessons/colour” as **Key** and “green” as **Value**. Then click **Set**.':
    'Geben Sie unter **Keys** bei **Key** „lessons/colour“ und bei **Value** „green“ ein. Klicken Sie dann auf **Set**.',
  'The entry is committed: at least two nodes have stored it.':
    'Der Eintrag ist committet: Mindestens zwei Knoten haben ihn gespeichert.',
  'Now the leader, {leader}, fails. What happens to “lessons/colour”?':
    'Jetzt fällt der Leader {leader} aus. Was geschieht mit „lessons/colour“?',
  'It is still there': 'Es ist noch da',
  'It is lost': 'Es ist verloren',
  'It is missing until {leader} is back': 'Es fehlt, bis {leader} zurück ist',
  'At least two nodes have stored the entry. So {a} or {b} has it, or both.':
    'Mindestens zwei Knoten haben den Eintrag gespeichert. Also hat ihn {a} oder {b}, oder beide.',
  'Under **Nodes**, click **···** in the row of {leader}, then **Kill**, then **Confirm kill {leader}**.':
    'Klicken Sie unter **Nodes** in der Zeile von {leader} auf **···**, dann auf **Kill**, dann auf **Confirm kill {leader}**.',
  'There is a new leader. Ask it: under **Keys**, enter “lessons/colour” as **Key** and click **Get**. The answer is “green”.':
    'Es gibt einen neuen Leader. Fragen Sie ihn: Geben Sie unter **Keys** bei **Key** „lessons/colour“ ein, und klicken Sie auf **Get**. Die Antwort ist „green“.',
  'A committed entry is still there when the leader that received it has failed.':
    'Ein committeter Eintrag ist noch da, wenn der Leader ausgefallen ist, der ihn angenommen hat.',
  'One question is open. Perhaps only one of the two followers had the entry. What if the other one had become the leader? The next lesson tries exactly that.':
    'Eine Frage ist offen. Vielleicht hatte nur einer der beiden Follower den Eintrag. Was wäre, wenn der andere Leader geworden wäre? Genau das versucht die nächste Lektion.',

  'Why a committed entry cannot be lost': 'Warum ein committeter Eintrag nicht verloren geht',
  'A committed entry is on at least two of three nodes. The third node may not have it. All nodes copy the log of their leader. So if the third node became the leader, the entry would be lost.':
    'Ein committeter Eintrag ist auf mindestens zwei von drei Knoten. Dem dritten Knoten fehlt er vielleicht. Alle Knoten kopieren das Log ihres Leaders. Wenn also der dritte Knoten Leader würde, wäre der Eintrag verloren.',
  'Try to make this happen. In this lesson {b} misses an entry, and then has the chance to become the leader.':
    'Versuchen Sie, das zu erreichen. In dieser Lektion fehlt {b} ein Eintrag, und danach könnte {b} Leader werden.',
  'Under **Nodes**, click **···** in the row of {b}, then **Kill**, and confirm. After that, set the key “lessons/colour” to “black” under **Keys**.':
    'Klicken Sie unter **Nodes** in der Zeile von {b} auf **···**, dann auf **Kill**, und bestätigen Sie. Setzen Sie danach unter **Keys** den Schlüssel „lessons/colour“ auf „black“.',
  'The entry is committed. {leader} and {a} have it. {b} does not.':
    'Der Eintrag ist committet. {leader} und {a} haben ihn. {b} hat ihn nicht.',
  'Now kill {leader} in the same way. The page asks you to type its name, because the cluster will stop.':
    'Beenden Sie jetzt {leader} auf dieselbe Weise. Sie müssen seinen Namen eingeben, weil der Cluster stehen bleiben wird.',
  'Only {a} works. It has the entry, but it cannot be the leader: it has one vote of three.':
    'Nur {a} läuft. Er hat den Eintrag, kann aber nicht Leader sein: Er hat eine von drei Stimmen.',
  'Now {b} comes back. {a} and {b} are a majority, so they can elect a leader. Who will it be?':
    'Jetzt kommt {b} zurück. {a} und {b} sind eine Mehrheit und können einen Leader wählen. Wer wird es?',
  '{a}, which has the entry': '{a}, der den Eintrag hat',
  '{b}, which does not have it': '{b}, der ihn nicht hat',
  'Chance decides': 'Der Zufall entscheidet',
  'A node votes only for a candidate whose log is at least as new as its own. {b} misses an entry that {a} has. So {a} does not vote for {b}, but {b} votes for {a}.':
    'Ein Knoten stimmt nur für einen Kandidaten, dessen Log mindestens so neu ist wie sein eigenes. {b} fehlt ein Eintrag, den {a} hat. Also stimmt {a} nicht für {b}, aber {b} stimmt für {a}.',
  'Click **···** in the row of {b}, then **Start**.':
    'Klicken Sie in der Zeile von {b} auf **···**, dann auf **Start**.',
  '{a} is the leader, and has sent the entry to {b}. You can repeat this as often as you like: {b} never wins.':
    '{a} ist der Leader und hat {b} den Eintrag gesendet. Sie können das beliebig oft wiederholen: {b} gewinnt nie.',
  'Two nodes stored the entry: {leader} and {a}. Two nodes must vote for a new leader. There are only three nodes, so at least one that votes has the entry. Here it was {a}.':
    'Zwei Knoten haben den Eintrag gespeichert: {leader} und {a}. Zwei Knoten müssen für einen neuen Leader stimmen. Es gibt nur drei Knoten. Also hat mindestens einer, der abstimmt, den Eintrag. Hier war es {a}.',
  'This node votes for no candidate that misses the entry. So every new leader has it, and sends it to the others.':
    'Dieser Knoten stimmt für keinen Kandidaten, dem der Eintrag fehlt. Also hat ihn jeder neue Leader und sendet ihn an die anderen.',
  'In short: a majority has stored the entry, a majority elects the leader, and two majorities always have a node in common. That is why a committed entry cannot be lost.':
    'Kurz gesagt: Eine Mehrheit hat den Eintrag gespeichert, eine Mehrheit wählt den Leader, und zwei Mehrheiten haben immer einen Knoten gemeinsam. Darum geht ein committeter Eintrag nicht verloren.',

  'A leader that is cut off': 'Ein Leader, der abgeschnitten ist',
  'Sometimes all nodes work, but the network between them does not. Then some nodes cannot reach the others. This is called a *partition*.':
    'Manchmal laufen alle Knoten, aber das Netzwerk dazwischen ist gestört. Dann erreichen manche Knoten die anderen nicht. Das heißt *Partition*.',
  '{leader}, the leader, will be cut off from {a} and {b}. All three continue to run. Where can something be committed then?':
    '{leader}, der Leader, wird von {a} und {b} getrennt. Alle drei laufen weiter. Wo kann dann etwas committet werden?',
  'Only at {a} and {b}': 'Nur bei {a} und {b}',
  'Only at {leader}': 'Nur bei {leader}',
  'On both sides': 'Auf beiden Seiten',
  '{a} and {b} are a majority, so they elect a new leader. {leader} is alone: it can commit nothing, and soon gives up its role as the leader.':
    '{a} und {b} sind eine Mehrheit und wählen deshalb einen neuen Leader. {leader} ist allein: Er kann nichts committen und gibt bald seine Rolle als Leader auf.',
  'Under **Nodes**, click **···** in the row of {leader}, then **Isolate**, then **Confirm isolate {leader}**.':
    'Klicken Sie unter **Nodes** in der Zeile von {leader} auf **···**, dann auf **Isolate**, dann auf **Confirm isolate {leader}**.',
  '{a} and {b} have a new leader.': '{a} und {b} haben einen neuen Leader.',
  'You will write a key at the new leader, and then repair the network. What will {leader} do?':
    'Sie werden beim neuen Leader einen Schlüssel schreiben und dann das Netzwerk reparieren. Was wird {leader} tun?',
  'Follow the new leader and receive the key': 'Dem neuen Leader folgen und den Schlüssel bekommen',
  'Lead again and remove the key': 'Wieder Leader sein und den Schlüssel löschen',
  'Stay alone until it is restarted': 'Allein bleiben, bis ihn jemand neu startet',
  'The new leader has a higher term, so {leader} follows it. It receives every entry that it has missed.':
    'Der neue Leader hat einen höheren Term, deshalb folgt ihm {leader}. Er bekommt jeden Eintrag, der ihm fehlt.',
  'Under **Keys**, set “lessons/colour” to “blue”. Then click **Heal all**, at the top of the page.':
    'Setzen Sie unter **Keys** „lessons/colour“ auf „blue“. Klicken Sie dann oben auf der Seite auf **Heal all**.',
  'All three nodes have the same entries again.':
    'Alle drei Knoten haben wieder dieselben Einträge.',
  'In a partition, at most one side has a majority. Only this side can commit, so the two sides can never decide different things.':
    'Bei einer Partition hat höchstens eine Seite eine Mehrheit. Nur diese Seite kann committen. Deshalb können die beiden Seiten nie Verschiedenes entscheiden.',

  'An entry that is not committed': 'Ein Eintrag, der nicht committet ist',
  'A committed entry cannot be lost. What about an entry that only the leader has stored?':
    'Ein committeter Eintrag geht nicht verloren. Was ist mit einem Eintrag, den nur der Leader gespeichert hat?',
  'A leader that is cut off gives up after one second. Until then it still accepts writes, but cannot send them to other nodes.':
    'Ein abgeschnittener Leader gibt nach einer Sekunde auf. Bis dahin nimmt er noch Schreibvorgänge an, kann sie aber an niemanden senden.',
  'One second is short, so this button does both for you: it isolates {leader}, and then sets “lessons/colour” to “red” there.':
    'Eine Sekunde ist kurz. Deshalb tut diese Schaltfläche beides für Sie: Sie isoliert {leader} und setzt dort „lessons/colour“ auf „red“.',
  '{leader} has stored “red”, and could not send it to the others. They have elected a new leader, which knows nothing of it. Look at **Logs** on the [Stage](stage): the last entry of {leader} differs from the others.':
    '{leader} hat „red“ gespeichert und konnte es nicht an die anderen senden. Sie haben einen neuen Leader gewählt, der davon nichts weiß. Sehen Sie sich auf der [Bühne](stage) die **Logs** an: Der letzte Eintrag von {leader} ist anders als bei den anderen.',
  'What happens to this entry when the network works again?':
    'Was geschieht mit diesem Eintrag, wenn das Netzwerk wieder funktioniert?',
  '{leader} removes it from its log': '{leader} entfernt ihn aus seinem Log',
  'It is committed, but later': 'Er wird committet, aber später',
  'Only {leader} keeps it': 'Nur {leader} behält ihn',
  'A follower makes its log equal to the log of the leader. The leader has another entry at this position.':
    'Ein Follower macht sein Log gleich dem Log des Leaders. Der Leader hat an dieser Stelle einen anderen Eintrag.',
  'Click **Heal all**, at the top of the page.': 'Klicken Sie oben auf der Seite auf **Heal all**.',
  'All logs are equal. “red” is gone.': 'Alle Logs sind gleich. „red“ ist weg.',
  'An entry that is not committed may be lost. This breaks no promise, because a write is answered with success only when its entry is committed.':
    'Ein Eintrag, der nicht committet ist, kann verloren gehen. Das bricht kein Versprechen, denn ein Schreibvorgang gilt erst als erfolgreich, wenn sein Eintrag committet ist.',

  'Two copies, and not committed': 'Zwei Kopien, und nicht committet',
  'An entry is committed when a majority has stored it. This rule has one exception: a new leader must not count the copies of an entry from an earlier term.':
    'Ein Eintrag ist committet, wenn eine Mehrheit ihn gespeichert hat. Diese Regel hat eine Ausnahme: Ein neuer Leader darf die Kopien eines Eintrags aus einem früheren Term nicht zählen.',
  'To see why, you need an entry that two of three nodes have, but that is not committed.':
    'Um den Grund zu sehen, brauchen Sie einen Eintrag, den zwei von drei Knoten haben, den aber niemand committet hat.',
  'This button does three things directly after each other: it kills {b}, cuts the way from {a} back to {leader}, and sets “lessons/colour” to “red” at {leader}.':
    'Diese Schaltfläche tut drei Dinge direkt nacheinander: Sie beendet {b}, trennt den Weg von {a} zurück zu {leader} und setzt bei {leader} „lessons/colour“ auf „red“.',
  '{leader} and {a} have both stored “red”. But {leader} never heard that {a} has it, and has given up its role as the leader. Look under **Nodes**: **Last entry** is one higher than **Commit**.':
    '{leader} und {a} haben beide „red“ gespeichert. Aber {leader} hat nie erfahren, dass {a} es hat, und hat seine Rolle als Leader aufgegeben. Sehen Sie unter **Nodes** nach: **Last entry** ist um eins höher als **Commit**.',
  'When the network works again, there is a new leader in a new term. Two of three nodes have “red”. When can the new leader commit it?':
    'Wenn das Netzwerk wieder funktioniert, gibt es einen neuen Leader in einem neuen Term. Zwei von drei Knoten haben „red“. Wann kann der neue Leader es committen?',
  'When two nodes have also stored an entry of the new term':
    'Wenn zwei Knoten auch einen Eintrag des neuen Terms gespeichert haben',
  'At once, because two of three are a majority': 'Sofort, weil zwei von drei eine Mehrheit sind',
  'Never, because the term of “red” is over': 'Nie, weil der Term von „red“ vorbei ist',
  'Two copies of an old entry are not safe. Imagine that {b} had been the leader for a moment, and had stored another entry that no other node has. Its log would be newer than “red”. So {b} could win the next election, and remove “red” from both nodes. When two nodes have an entry of the newest term, {b} cannot win any more.':
    'Zwei Kopien eines alten Eintrags sind nicht sicher. Stellen Sie sich vor, {b} wäre kurz Leader gewesen und hätte einen anderen Eintrag gespeichert, den sonst niemand hat. Sein Log wäre neuer als „red“. Also könnte {b} die nächste Wahl gewinnen und „red“ von beiden Knoten entfernen. Wenn zwei Knoten einen Eintrag des neuesten Terms haben, kann {b} nicht mehr gewinnen.',
  'The new leader has added an empty entry of its own term. When two nodes had it, both entries were committed together. On the [Stage](stage), under **Logs**, the empty entry has the sign ∅.':
    'Der neue Leader hat einen leeren Eintrag seines eigenen Terms angehängt. Als zwei Knoten ihn hatten, wurden beide Einträge zusammen committet. Auf der [Bühne](stage) hat der leere Eintrag unter **Logs** das Zeichen ∅.',
  'A leader counts copies only for entries of its own term. Everything before such an entry is committed with it.':
    'Ein Leader zählt Kopien nur bei Einträgen seines eigenen Terms. Mit einem solchen Eintrag wird alles committet, was davor steht.',
  'That is why every new leader begins with an empty entry. In the Raft paper, figure 8 shows what could happen without this rule.':
    'Darum beginnt jeder neue Leader mit einem leeren Eintrag. Abbildung 8 der Raft-Veröffentlichung zeigt, was ohne diese Regel geschehen könnte.',

  'Why two of four are not enough': 'Warum zwei von vier nicht genügen',
  'This cluster has four nodes. The network will break in the middle: {leader} and {a} on one side, {b} and {c} on the other.':
    'Dieser Cluster hat vier Knoten. Das Netzwerk wird in der Mitte getrennt: {leader} und {a} auf einer Seite, {b} und {c} auf der anderen.',
  'Which side can have a leader?': 'Welche Seite kann einen Leader haben?',
  Neither: 'Keine',
  'The side of {leader}, because it leads now': 'Die Seite von {leader}, weil er jetzt Leader ist',
  Both: 'Beide',
  'A majority is more than half. Of four nodes, that is three, and each side has only two.':
    'Eine Mehrheit ist mehr als die Hälfte. Bei vier Knoten sind das drei, und jede Seite hat nur zwei.',
  'Under **Partition**, click {leader} and {a} in the ring, so that they are on the other side. Then click **Apply**, and confirm.':
    'Klicken Sie unter **Partition** im Ring auf {leader} und {a}, damit sie auf der anderen Seite sind. Klicken Sie dann auf **Apply**, und bestätigen Sie.',
  'No side has a leader, so no write is possible. If two of four were enough, each side could elect its own leader, and they could commit different entries.':
    'Keine Seite hat einen Leader, also kann niemand schreiben. Wenn zwei von vier genügen würden, könnte jede Seite einen eigenen Leader wählen, und beide könnten verschiedene Einträge committen.',
  'The four nodes have a leader again.': 'Die vier Knoten haben wieder einen Leader.',
  'Four nodes tolerate one failure. Three nodes do that as well, so the fourth makes the cluster no safer.':
    'Vier Knoten tolerieren einen Ausfall. Drei Knoten tun das auch. Der vierte macht den Cluster also nicht sicherer.',
  'This is why most clusters have three or five nodes. Five tolerate two failures.':
    'Darum haben die meisten Cluster drei oder fünf Knoten. Fünf tolerieren zwei Ausfälle.',

  'Replace two of three nodes at once': 'Zwei von drei Knoten zugleich ersetzen',
  'The nodes that vote can be changed while the cluster works. {new} and {other} are *learners*: they receive all entries, but have no vote yet. They will replace {a} and {b}.':
    'Die Knoten, die abstimmen, lassen sich ändern, während der Cluster arbeitet. {new} und {other} sind *Learner*: Sie bekommen alle Einträge, haben aber noch keine Stimme. Sie werden {a} und {b} ersetzen.',
  'This is dangerous. {a} and {b} are a majority of the old nodes, {new} and {other} of the new ones. If each pair decided alone, there could be two leaders in one term.':
    'Das ist gefährlich. {a} und {b} sind eine Mehrheit der alten Knoten, {new} und {other} eine der neuen. Wenn jedes Paar allein entscheiden würde, könnte es zwei Leader in einem Term geben.',
  'Who has to agree while the change is not finished?':
    'Wer muss zustimmen, solange die Änderung nicht fertig ist?',
  'A majority of the old nodes and a majority of the new ones':
    'Eine Mehrheit der alten Knoten und eine Mehrheit der neuen',
  'A majority of the old nodes': 'Eine Mehrheit der alten Knoten',
  'A majority of the new nodes': 'Eine Mehrheit der neuen Knoten',
  'For a short time both majorities are needed for every decision, so neither pair can decide alone. This is called *joint consensus*.':
    'Für kurze Zeit sind bei jeder Entscheidung beide Mehrheiten nötig. Deshalb kann kein Paar allein entscheiden. Das heißt *Joint Consensus*.',
  'Under **Several changes at once**, choose **not a member** for {a} and {b}, and **voter** for {new} and {other}. Then click **Change the membership**, and confirm.':
    'Wählen Sie unter **Several changes at once** für {a} und {b} **not a member** und für {new} und {other} **voter**. Klicken Sie dann auf **Change the membership**, und bestätigen Sie.',
  '{leader}, {new} and {other} are the voters now. Look at **Logs** on the [Stage](stage): the last two entries with a ⚙ are the change. The first one says that both majorities are needed, the second one that only the new one is.':
    '{leader}, {new} und {other} sind jetzt die Voter. Sehen Sie sich auf der [Bühne](stage) die **Logs** an: Die letzten beiden Einträge mit einem ⚙ sind die Änderung. Der erste sagt, dass beide Mehrheiten nötig sind, der zweite, dass nur die neue nötig ist.',
  'The members of a cluster are an entry in the log, like any other change.':
    'Die Mitglieder eines Clusters sind ein Eintrag im Log, wie jede andere Änderung.',
  'With joint consensus, the old and the new majority never decide separately. So there is never a second leader in a term, not even during the change.':
    'Mit Joint Consensus entscheiden die alte und die neue Mehrheit nie getrennt. Deshalb gibt es nie einen zweiten Leader in einem Term, auch nicht während der Änderung.',
};
