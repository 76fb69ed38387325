// The refusals of src/governance, in German.
export const governance = {
  NoVeto:
    'Ein Veto ist hier nicht möglich: Die Satzung sieht keines vor, der Antrag betrifft die Wächter, oder das Veto wurde überstimmt. ' +
    'Sie können einen Gegenantrag stellen.',
  GroundNotListed: 'Aus diesem Grund erlaubt die Satzung kein Veto. Wählen Sie einen der dort genannten Gründe.',
  VetoedAlready: 'Sie haben Ihr Veto schon eingelegt. Sie müssen nichts weiter tun.',
  VetoWindowOver: 'Die Frist für ein Veto ist vorbei. Sie können beantragen, den Beschluss aufzuheben.',
  NoEarlyClose:
    'Diese Abstimmung lässt sich nicht vorzeitig beenden. Die Satzung erlaubte das nicht, als sie angesetzt wurde. Sie endet mit ihrer Frist.',
  BallotsMissing:
    'Es haben noch nicht alle abgestimmt. Vorzeitig enden kann eine Abstimmung erst, wenn alle Stimmberechtigten selbst abgestimmt haben.',
  BallotsTooRecent:
    'Eine Stimme wurde erst vor Kurzem abgegeben oder geändert. Ist die Abstimmung nicht offen und einstimmig, bekommen alle Zeit zu reagieren. ' +
    'Auf der Seite des Antrags steht, ab wann Sie sie beenden können.',
  NoShowOfHands:
    'Die Satzung lässt keine Entscheidung per Handzeichen zu. Lassen Sie online abstimmen oder beantragen Sie eine Regeländerung.',
  NotForShowOfHands:
    'Über diesen Antrag lässt sich nicht per Handzeichen entscheiden. Das geht nur bei offenen Ja-Nein-Abstimmungen, die keine Satzungsregeln ändern.',
  NotOnSessionAgenda:
    'Der Antrag steht nicht auf der Tagesordnung dieser ordentlichen Sitzung. Setzen Sie ihn zuerst darauf.',
  SessionTooSoon:
    'Die Sitzung beginnt zu früh. Die Mitglieder brauchen drei Tage Vorlauf und die Lesezeit der Satzung. Wählen Sie eine spätere Sitzung.',
  NoHandsAwaited:
    'Dieser Antrag wartet nicht auf eine Abstimmung per Handzeichen. Öffnen Sie ihn, um seinen Stand zu sehen.',
  NotATeller:
    'Sie zählen bei diesem Antrag nicht die Stimmen. Auf seiner Seite steht, wen die Verwaltung dafür benannt hat.',
  TellerIsParty:
    'Eine der benannten Personen darf nicht zählen. Wählen Sie zwei andere Mitglieder als sich selbst, die keine Schiedspersonen sind, den Antrag nicht gestellt haben und nicht von ihm betroffen sind.',
  NotAllPresent:
    'Eine der genannten Personen ist nicht als anwesend eingetragen oder nicht stimmberechtigt. Prüfen Sie die Liste. Die Verwaltung kann Fehlende eintragen.',
  HandsDoNotFit:
    'Es muss mindestens eine Stimme geben und nicht mehr Stimmen als Anwesende. Zählen Sie erneut oder lassen Sie Fehlende von der Verwaltung eintragen.',
  HandsCounted: 'Beide Zählungen stimmen bereits überein. Ist das Ergebnis falsch, fechten Sie es an.',
  AwaitsShowOfHands:
    'Ein Antrag, über den diese Sitzung entscheiden soll, muss auf der Tagesordnung bleiben. Wird nicht gezählt, geht er nach der Sitzung zurück in die Beratung.',
  OwnCheckInOnly:
    'Bei einer Notsitzung tragen sich die Mitglieder selbst ein, denn wer da ist, stimmt ab. Bitten Sie sie, die Seite der Sitzung zu öffnen.',
  NoVoteHere: 'Diese Person ist kein Mitglied. Nur Mitglieder werden als anwesend eingetragen.',
  NotContestable:
    'Diese Abstimmung lässt sich jetzt nicht anfechten. ' +
    'Das geht nur befristet nach Feststellung des Ergebnisses, sofern die Satzung es vorsieht. Prüfen Sie die Fristen des Antrags.',
  NoStanding:
    'Anfechten kann nur, wer den Antrag gestellt hat, von ihm betroffen ist oder ein Stimmrecht hatte oder beansprucht hat. ' +
    'Wenden Sie sich an eine dieser Personen.',
  DisputedAlready:
    'Sie haben diese Abstimmung schon angefochten. Bis sich eine Schiedsperson äußert, können Sie Ihre Angaben berichtigen.',
  TooManyDisputes:
    'Zu dieser Abstimmung gibt es schon die höchstens erlaubten 100 Anfechtungen. Sie können sich einer offenen anschließen.',
  RecountedAlready: 'Eine Nachzählung ist schon erfolgt oder angeordnet. Das Ergebnis finden Sie bei den Anfechtungen.',
  CouldNotChangeOutcome:
    'So wenige Stimmen ändern das Ergebnis nicht und reichen nicht für eine Aufhebung. ' +
    'Prüfen Sie die Zahl, oder verlangen Sie eine Nachzählung.',
  NoSuchDispute:
    'Diese Anfechtung wurde nicht gefunden. Vielleicht ist sie mit einer anderen verbunden. Sehen Sie in der Liste der Anfechtungen nach.',
  NotTheDisputant: 'Berichtigen kann das nur die Person, die es vorgebracht hat. Wenden Sie sich an sie.',
  HeardAlready:
    'Eine Schiedsperson hat sich schon geäußert, daher lässt sich nichts mehr berichtigen. Warten Sie die Entscheidung ab.',
  NotAnArbiter: 'Das können nur die dafür ausgelosten, amtierenden Schiedsleute. Warten Sie deren Entscheidung ab.',
  OpinionGivenAlready: 'So haben Sie sich schon geäußert. Bis zur Entscheidung können Sie Ihr Votum ändern.',
  DisputeSettled:
    'Dieser Schritt ist bei der Anfechtung nicht möglich. Vielleicht ist sie entschieden oder die Frist vorbei. ' +
    'Laden Sie die Seite neu, um den Stand zu sehen.',
  NotPassed:
    'Dieser Antrag kann nur in Kraft treten, wenn seine Annahme feststeht. Laden Sie die Seite neu, um den Stand zu sehen.',
  AwaitsAnother: 'Dieser Antrag setzt einen anderen voraus, der noch nicht in Kraft ist. Warten Sie dessen Ausgang ab.',
  AlreadyConcluded: 'Dieser Antrag ist schon erledigt. Laden Sie die Seite neu, um den Stand zu sehen.',
  NoSuchClause: 'Das geltende Protokoll hat keine solche Klausel. Wählen Sie eine aus dem aktuellen Text.',
  SuspendedBefore:
    'Diese Klausel wurde schon ausgesetzt. Das geht je Wächter einmal und insgesamt für 72 Stunden. ' +
    'Beantragen Sie für mehr eine Abstimmung.',
  SuspensionTooLong:
    'Die Aussetzung wäre schon vorbei oder zu lang. Wählen Sie ein Ende höchstens 72 Stunden nach Beginn der ersten Aussetzung.',
  DelegationOff:
    'Die Satzung erlaubt keine Stimmübertragung. Stimmen Sie selbst ab, oder beantragen Sie eine Regeländerung.',
  NoSuchTopic: 'Dieses Thema steht nicht in der Satzung. Wählen Sie eines daraus, oder lassen Sie es weg.',
  OwnDelegate:
    'Sie können Ihre Stimme nicht sich selbst übertragen. Wählen Sie ein anderes Mitglied, oder stimmen Sie selbst ab.',
  DelegateNoMember: 'Sie können Ihre Stimme nur einem aktiven Mitglied übertragen. Wählen Sie jemand anderen.',
  SameDelegation: 'Sie haben Ihre Stimme schon dieser Person übertragen. Sie müssen nichts weiter tun.',
  NoDelegation: 'Es gibt keine solche Übertragung zu widerrufen. Laden Sie die Seite neu, um den Stand zu sehen.',
  NoSuchAmendment:
    'Zu diesem Antrag gibt es diesen Änderungsvorschlag nicht. Prüfen Sie den Link, oder suchen Sie in der Liste.',
  AmendmentOutdated:
    'Der Text ist inzwischen ein anderer. Öffnen Sie ihn noch einmal und sehen Sie nach, ob Ihre Änderung noch nötig ist.',
  AmendmentSettled:
    'Dieser Änderungsvorschlag wurde schon beantwortet oder zurückgenommen. Laden Sie die Seite neu, um den Stand zu sehen.',
  NotTheAmender: 'Zurücknehmen kann die Änderung nur die Person, die sie vorgeschlagen hat. Wenden Sie sich an sie.',
  NoSuchComment: 'Zu diesem Antrag gibt es diesen Kommentar nicht. Prüfen Sie den Link, oder suchen Sie in der Liste.',
  NotTheAuthor: 'Das kann nur die Person, die den Kommentar geschrieben hat. Wenden Sie sich an sie.',
  CommentIsWithdrawn: 'Dieser Kommentar wurde zurückgezogen. Schreiben Sie bei Bedarf einen neuen.',
  CommentIsHidden:
    'Die Verwaltung hat den Kommentar ausgeblendet, daher bleibt er unverändert. Wer ihn geschrieben hat, kann einmal widersprechen.',
  CommentNotHidden: 'Dieser Kommentar ist nicht ausgeblendet. Ein Widerspruch ist nicht nötig.',
  AppealedAlready: 'Sie haben schon widersprochen, und das geht nur einmal. Den Stand sehen Sie beim Kommentar.',
  NoAppeal: 'Zu diesem Kommentar ist kein Widerspruch offen. Laden Sie die Seite neu, um den Stand zu sehen.',
  RestoredOnAppeal:
    'Dieser Kommentar wurde nach Widerspruch wiederhergestellt und bleibt sichtbar, solange er sich nicht ändert. ' +
    'Sie können darauf antworten.',
  NotImpartial:
    'Sie sind befangen: Sie haben den Kommentar geschrieben oder ausgeblendet, oder der Antrag betrifft Sie. ' +
    'Bitten Sie jemand anderen aus der Verwaltung.',
  TooManyComments:
    'Sie haben hier die Grenze von 100 Kommentaren erreicht, zurückgezogene mitgezählt. Bearbeiten Sie einen früheren.',
  TooManyAmendments:
    'Sie haben zu diesem Text die Grenze von zehn Änderungsvorschlägen erreicht. ' +
    'Schreiben Sie einen Kommentar, oder warten Sie auf eine neue Fassung.',
  SponsoredAlready: 'Sie unterstützen diesen Text schon. Sie müssen nichts weiter tun.',
  NoSponsorship: 'Sie unterstützen die aktuelle Fassung nicht. Es gibt nichts zurückzunehmen.',
  ProposerIsMember:
    'Sie können den Antrag nicht übernehmen, solange die antragstellende Person Mitglied ist. ' +
    'Schlagen Sie eine Änderung vor, oder stellen Sie einen eigenen.',
  SponsorsFirst:
    'In der ersten Woche kann den Antrag nur übernehmen, wer ihn unterstützt hat. Versuchen Sie es danach wieder.',
  UndertakingsListedAlready:
    'Die offenen Vorgänge dieses früheren Mitglieds sind schon erfasst. Der Dienst erledigt das selbst, Sie müssen nichts tun.',
  CanvassIncomplete:
    'Die Auszählung kann noch nicht enden. ' +
    'Zuerst müssen überall Stimmzettel und Stimmvermerke übereinstimmen und alle Korrekturen und Ansprüche geklärt sein.',
  NoSuchClaim: 'Diese Person hat hier keine vorläufige Stimme abgegeben. Sehen Sie in der Liste der Ansprüche nach.',
  ClaimIsSettled:
    'Der Anspruch ist entschieden, oder Sie haben schon so geantwortet. Zwei aus der Verwaltung müssen sich einig sein. ' +
    'Laden Sie die Seite neu, um den Stand zu sehen.',
  OwnMark: 'Ihren eigenen Stimmvermerk können Sie nicht bearbeiten. Bitten Sie zwei andere aus dem Wahlvorstand.',
  NotMarked: 'Für diese Person gibt es hier keinen Stimmvermerk. Prüfen Sie Namen und Wahllokal.',
  MarksStand:
    'Nach Ende der Abstimmung lassen sich Stimmvermerke nicht mehr streichen. ' +
    'Wer so seine Stimme verloren hat, kann das festgestellte Ergebnis anfechten.',
  NoObjections:
    'Die Satzung sieht keine Einspruchsfrist für das Wählerverzeichnis vor. Sie können den Antrag ohne Auslegung festschreiben.',
  RollLiesOpen:
    'Das Wählerverzeichnis wurde schon ausgelegt. Schreiben Sie den Antrag fest, sobald die Einsprüche erledigt sind.',
  RollNotLaidOpen:
    'Das Wählerverzeichnis liegt noch nicht oder nicht mehr aus. Fragen Sie die Verwaltung nach der Auslegung.',
  ObjectionsOpen:
    'Einsprüche gegen das Wählerverzeichnis sind noch möglich oder offen. Schreiben Sie den Antrag erst danach fest.',
  ObjectedAlready:
    'Denselben Einspruch gibt es zu dieser Person schon. Den Stand sehen Sie in der Liste der Einsprüche.',
  TooManyObjections:
    'Die Grenze von 20 Einsprüchen je Mitglied oder 5000 insgesamt ist erreicht. Melden Sie weitere Fehler der Verwaltung.',
  NoSuchObjection: 'Dieser Einspruch wurde nicht gefunden. Prüfen Sie den Link, oder suchen Sie in der Liste.',
  ObjectionIsSettled:
    'Der Einspruch ist entschieden, oder Sie haben schon so geantwortet. Zwei aus der Verwaltung müssen sich einig sein. ' +
    'Laden Sie die Seite neu, um den Stand zu sehen.',
  NoPaperVote:
    'Diese Abstimmung hat keine Stimmzettel, weil keine Zeit zum Auszählen festgelegt wurde. ' +
    'Bitten Sie die Mitglieder, online abzustimmen.',
  OfficerIsParty:
    'Eine genannte Person darf nicht in den Wahlvorstand. ' +
    'Wählen Sie Mitglieder, die weder Schiedsleute noch betroffen sind, und nicht sich selbst.',
  OfficersStay:
    'Nach Beginn der Abstimmung bleibt der Wahlvorstand im Amt. Sie können ihn nur wieder auf zwei Personen ergänzen.',
  NoSuchStation:
    'Dieses Wahllokal gibt es hier nicht. Prüfen Sie den Namen, oder lassen Sie es von zwei aus der Verwaltung eröffnen.',
  NotAnOfficer: 'Sie gehören hier nicht zum Wahlvorstand. Bitten Sie eines seiner Mitglieder darum.',
  CanvassOver:
    'Die Zeit zum Auszählen und für Entscheidungen über Ansprüche ist vorbei oder hat noch nicht begonnen. ' +
    'Prüfen Sie die Fristen des Antrags.',
  InvalidFigures:
    'Diese Zahlen passen nicht zur Abstimmung. Erfassen Sie mindestens einen Stimmzettel und nur gültige Antworten, jede einmal.',
  BatchSettled:
    'Dieser Stapel oder einer mit demselben Scan ist schon bestätigt. Korrigieren Sie ihn, falls die Zahlen falsch sind.',
  BatchNotAgreed: 'Dieser Stapel ist noch nicht bestätigt und braucht keine Korrektur. Geben Sie die Zahlen neu ein.',
  SecondOfficerNeeded:
    'Sie haben das schon eingetragen. Eine zweite Person aus demselben Wahlvorstand muss es bestätigen.',
  MorePapersThanMarks:
    'Das wären mehr Stimmzettel als Stimmvermerke. Zählen Sie nach, und ziehen Sie überzählige Zettel zufällig und ungelesen heraus.',
  NoProvisionalBallots:
    'Vorläufige Stimmen gibt es hier nicht: Die Abstimmung ist versiegelt oder hat keine Prüffrist. ' +
    'Wenden Sie sich an die Verwaltung, wenn Sie im Wählerverzeichnis fehlen.',
  OnRollAlready:
    'Sie brauchen keine vorläufige Stimme: Sie stehen im Wählerverzeichnis oder haben schon abgestimmt. ' +
    'Nutzen Sie den gewöhnlichen Stimmzettel.',
  PrivacyNotAllowed:
    'Diese Art der Geheimhaltung erlaubt die Satzung hier nicht. Wählen Sie eine andere, oder lassen Sie die Angabe weg.',
  CountsNotTold:
    'Diese Zahlen bleiben geheim, weil sie einzelne Stimmen verraten könnten. Sie können das Ergebnis lesen, sobald es feststeht.',
  BallotsKeyNeeded:
    'Diese Stimmen sind nur mit dem Schlüssel des Dienstes lesbar. ' +
    'Bitten Sie den Betreiber, ihn bereitzustellen oder aus einer Sicherung zu holen.',
  KeyNotUsable:
    'Mit diesem Schlüssel lassen sich keine Stimmen verschlüsseln. Reichen Sie einen neuen öffentlichen X25519-Schlüssel ein.',
  KeyUsedBefore:
    'Dieser Schlüssel wurde schon eingereicht. Erzeugen Sie für jede Abstimmung einen neuen, damit die Stimmen geheim bleiben.',
  NotTheTrustee:
    'Das ist nicht Ihr Schlüssel für diese Abstimmung. Falls Sie einen dafür verwahren, verwenden Sie diesen.',
  KeyReleasedAlready: 'Sie haben diesen Schlüssel schon freigegeben. Sie müssen nichts weiter tun.',
  InvalidTrustees:
    'Diese Vertrauenspersonen passen nicht. Es gibt sie nur bei versiegelten Abstimmungen, jede mit eigenem Schlüssel. ' +
    'Verlangen Sie mindestens so viele Schlüssel wie die Satzung, und benennen Sie eine Person mehr.',
  MembersOnly:
    'Das können nur aktive Mitglieder im eigenen Namen. Fragen zu Ihrer Mitgliedschaft beantwortet die Verwaltung.',
  GuardianRequired: 'Das kann nur ein Wächter im eigenen Namen. Wenden Sie sich an die Wächter.',
  NotTheProposer: 'Das kann nur die Person, die den Antrag stellt. Wenden Sie sich an sie.',
  OwnProposal:
    'Beim eigenen Antrag müssen Sie das anderen überlassen. Wenn Sie den Text ändern möchten, überarbeiten Sie ihn direkt.',
  OwnCase: 'Das betrifft Sie oder einen Partner, den Sie vertreten. Überlassen Sie es jemandem, der unbeteiligt ist.',
  ProposalExists: 'Diesen Antrag gibt es schon. Öffnen Sie ihn aus der Liste.',
  NoSuchProposal: 'Dieser Antrag wurde nicht gefunden. Prüfen Sie den Link, oder suchen Sie in der Liste.',
  WrongPhase: 'In der jetzigen Phase des Antrags geht das nicht. Öffnen Sie ihn neu, um zu sehen, was möglich ist.',
  ClauseIdTwice: 'Zwei Klauseln haben dieselbe Kennung. Geben Sie jeder eine eigene.',
  TooManyNamed:
    'Der Antrag nennt mehr als 1000 Partner und Materialien. Nennen Sie weniger, oder lassen Sie die Klausel für alle gelten.',
  OptionTwice: 'Zwei Optionen haben denselben Code. Geben Sie jeder einen eigenen.',
  NeedsRebase:
    'Was dieser Antrag in der Satzung betrifft, hat sich inzwischen geändert. Wer ihn stellt, muss zuerst den Text anpassen.',
  NoSuchCharterRevision: 'Diese Fassung der Satzung gibt es noch nicht. Gehen Sie von der aktuellen aus.',
  CharterRevisionRequired:
    'Der Antrag nennt nicht die Fassung der Satzung, auf der er beruht. ' +
    'Lesen Sie die Satzung, und geben Sie die Fassung als writtenAgainst an.',
  AnotherMatter:
    'Ein zugelassener Antrag kann seinen Gegenstand nicht wechseln. Bleiben Sie dabei, oder stellen Sie einen neuen.',
  TextChanged: 'Der Text hat sich geändert, seit Sie ihn gelesen haben. Lesen Sie zuerst die aktuelle Fassung.',
  TextUnchanged: 'Sie haben noch nichts geändert. Bearbeiten Sie zuerst den Text.',
  NoRebaseNeeded: 'Der Antrag passt noch zur aktuellen Satzung. Für Änderungen genügt es, ihn zu überarbeiten.',
  ProtocolNotInForce:
    'Dieses Protokoll gilt nicht oder hat keine Laufzeit zum Verlängern. Sehen Sie bei den geltenden Protokollen nach.',
  BarrierNotRaised:
    'Es gibt keine solche Sperre aufzuheben. Vielleicht ist sie schon vorbei. Sehen Sie in der Liste der Sperren nach.',
  ClauseNotSuspended:
    'Diese Klausel ist nicht ausgesetzt, also gibt es nichts zu bestätigen. Beantragen Sie eine Änderung des Protokolls.',
  SunsetTooEarly: 'Der Beschluss würde enden, bevor er in Kraft tritt. Der Antrag braucht ein späteres Enddatum.',
  NothingToCarryOut: 'Es gibt nichts mehr auszuführen. Der Dienst erledigt das selbst, Sie müssen nichts tun.',
  RulesUnchanged: 'Diese Regeln gelten schon. Ändern Sie mindestens eine.',
  NoLongerWithdrawable:
    'Der Antrag lässt sich nicht mehr zurückziehen: Er ist festgeschrieben oder erledigt. Öffnen Sie ihn, um den Stand zu sehen.',
  NotOnesOwn:
    'Einen übernommenen Antrag können Sie nicht zurückziehen. Überarbeiten Sie ihn, oder lassen Sie abstimmen.',
  ReadingTooShort:
    'Die Abstimmung würde vor Ablauf der vorgeschriebenen Lesezeit beginnen. Wählen Sie einen späteren Beginn.',
  VotingTooShort: 'Die Abstimmung wäre kürzer, als die Satzung erlaubt. Wählen Sie ein späteres Ende.',
  VotingTooFar:
    'Die Abstimmung würde zu spät beginnen oder enden. Lese- und Abstimmungszeit dürfen das Minimum um je 30 Tage übersteigen. ' +
    'Wählen Sie frühere Termine.',
  NotYetDue: 'Dafür ist es zu früh: Eine Frist oder ein früherer Schritt läuft noch. Versuchen Sie es danach wieder.',
  RollNotSealed:
    'Das Wählerverzeichnis steht noch nicht fest. Versuchen Sie es kurz nach dem Festschreiben des Antrags wieder.',
  CannotBeRequired:
    'Ein vorausgesetzter Antrag fehlt oder kann nicht mehr in Kraft treten. Streichen oder ersetzen Sie die Voraussetzung.',
  RequiredInACircle: 'Diese Anträge würden endlos aufeinander warten. Streichen Sie eine der Voraussetzungen.',
  PresentAlready: 'Sie sind schon als anwesend eingetragen. Sie müssen nichts weiter tun.',
  CameTooOften:
    'Sie haben sich in dieser Sitzung schon 100-mal eingetragen, öfter geht es nicht. Sie können sie weiter verfolgen.',
  NotPresent: 'Sie sind nicht als anwesend eingetragen und müssen sich nicht austragen.',
  NoSuchSession: 'Diese Sitzung ist vorbei, abgesagt oder unbekannt. Sehen Sie in der Liste der Sitzungen nach.',
  SessionNotBegun: 'Die Sitzung hat noch nicht begonnen. Versuchen Sie es, wenn es so weit ist.',
  SessionNotOpen: 'Die Sitzung läuft gerade nicht. Falls sie noch bevorsteht, eröffnen Sie sie zuerst.',
  SessionIsOpen: 'Die Sitzung ist schon eröffnet. Sie lässt sich schließen, aber nicht mehr absagen.',
  MayNotConvene: 'Dafür fehlt Ihnen das Amt. Fragen Sie die Verwaltung.',
  NotTheConvener:
    'Nur die Person, die diese Notsitzung einberufen hat, kann sie absagen oder vorzeitig schließen. Wenden Sie sich an sie.',
  InvalidSessionTime:
    'Diese Zeiten sind nicht möglich. Wählen Sie einen Beginn binnen eines Jahres und ein Ende bis zu sieben Tage danach. ' +
    'Eine Notsitzung beginnt binnen zwei Wochen und dauert höchstens einen Tag.',
  NoEmergencySessions:
    'Die Satzung kennt keine Notsitzungen, oder dies ist keine. Nutzen Sie eine gewöhnliche Sitzung oder Abstimmung.',
  NoticeTooShort: 'Das ist zu früh oder schon vorbei. Wählen Sie einen späteren Zeitpunkt.',
  EmergencyTooSoon:
    'Eine andere Notsitzung ist einberufen, läuft oder ist noch nicht lange genug her. ' +
    'Wählen Sie einen späteren Zeitpunkt, oder berufen Sie eine gewöhnliche Sitzung ein.',
  NothingToDecide: 'Eine Notsitzung braucht etwas zu entscheiden. Kreuzen Sie einen Vorschlag an.',
  AgendaIsCalled:
    'Die Tagesordnung einer Notsitzung lässt sich nicht ändern. Bringen Sie weitere Punkte in eine andere Sitzung ein.',
  AgendaUnchanged: 'Die Tagesordnung ist dieselbe wie vorher. Es gibt nichts zu speichern.',
  NoSuchItem: 'Dieser Punkt steht nicht auf der Tagesordnung. Laden Sie die Seite neu, um den Stand zu sehen.',
  NotOnAgenda: 'Für diesen Text wurde die Notsitzung nicht einberufen. Bringen Sie ihn in eine gewöhnliche Abstimmung.',
  VotedOnHere: 'Diese Sitzung hat darüber schon abgestimmt. Jetzt braucht es eine gewöhnliche Abstimmung.',
  NotForEmergency:
    'Eine Notsitzung entscheidet nur über Sperren, Aufrufe und befristete neue Protokolle, in offener Abstimmung und ohne ausstehende ' +
    'Voraussetzungen. Nutzen Sie eine gewöhnliche Abstimmung.',
  AwaitsRatification:
    'Dasselbe wurde schon einmal in der Not beschlossen. Zuerst muss eine gewöhnliche Abstimmung es bestätigen.',
  NothingToRatify:
    'Das ist kein Notbeschluss, der auf Bestätigung wartet. Prüfen Sie Ihre Auswahl und ob er schon bestätigt wurde.',
  VotingNotOpen:
    'Die Abstimmung hat noch nicht begonnen oder ist schon vorbei. Termine und Ergebnis finden Sie beim Antrag.',
  NotOnRoll:
    'Der Name steht nicht im Wählerverzeichnis. ' +
    'Es zählt, wer beim Festschreiben stimmberechtigt und in einer Notsitzung auch anwesend war. ' +
    'Halten Sie das für falsch, fragen Sie die Verwaltung.',
  VotesOnPaper:
    'Diesmal können Sie nicht online abstimmen: Ihr Konto war beim Festschreiben noch nicht bestätigt. ' +
    'Fragen Sie die Verwaltung nach der Abstimmung auf Papier.',
  VotesInOwnName: 'Sie können nicht für einen Partner abstimmen. Stimmen Sie im eigenen Namen ab.',
  SameChoice: 'Sie haben schon so abgestimmt, und Ihre Stimme ist erfasst. Sie müssen nichts weiter tun.',
  InvalidChoice:
    'Diese Auswahl ist hier ungültig. Wählen Sie Ja, Nein oder Enthaltung. ' +
    'Stehen Optionen zur Wahl, wählen oder ordnen Sie diese, jede nur einmal.',
  HasVotedOnPaper:
    'Für diesen Namen ist schon eine Stimme auf Papier vermerkt. ' +
    'Ist das ein Irrtum, sagen Sie es dem Wahlvorstand vor Ende der Abstimmung.',
  NotSealed:
    'Ihre Stimme wurde nicht für diese versiegelte Abstimmung verschlüsselt. ' +
    'Stimmen Sie auf der Seite des Antrags mit eingeschaltetem JavaScript erneut ab.',
  BallotNotTried:
    'Eine vertrauliche Stimme lässt sich nicht zur Probe abgeben, weil das Ihre Wahl verraten könnte. Geben Sie sie direkt ab.',
  BallotCastTooOften:
    'Sie haben hier schon 1000-mal abgestimmt, öfter geht es nicht. Ihre letzte Stimme gilt, sofern Sie sie nicht zurückziehen.',
  NoBallot: 'Von Ihnen liegt hier keine Stimme vor. Es gibt nichts zurückzuziehen.',
  NotCertified: 'Das Ergebnis ist noch nicht festgestellt. Versuchen Sie es danach wieder.',
  NotAnElection:
    'Eine Ja-Nein-Abstimmung lässt sich nur auf eine Art zählen. Zählen Sie nach, ohne ein Verfahren zu wählen.',
  RollDiffers:
    'Das gespeicherte Wählerverzeichnis weicht vom versiegelten ab, daher gibt es keinen Nachweis. ' +
    'Informieren Sie die Prüfung und den Betreiber.',
};
