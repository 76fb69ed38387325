// The refusals of src/community, in German.
export const community = {
  TooManyAddresses: 'Sie haben an einem Tag fünf Adressen angegeben. Versuchen Sie es morgen wieder.',
  NothingToConfirm:
    'Keine Adresse wartet auf einen Code. Geben Sie Ihre Adresse noch einmal an, dann schicken wir Ihnen einen neuen.',
  WrongCode:
    'Das ist nicht der Code aus dem Brief. Sehen Sie noch einmal nach, oder lassen Sie sich einen neuen schicken.',
  NoContact: 'Wir haben keine Adresse von Ihnen. Es gibt nichts zu entfernen.',
  NotOnesSignIn: 'Sie können nur Ihre eigene Anmeldung verwalten. Bitten Sie die Person, es selbst zu tun.',
  SignInLinkNotValid:
    'Dieser Link ist unvollständig oder gilt hier nicht. Öffnen Sie ihn noch einmal aus der Nachricht, oder fordern Sie einen neuen an.',
  SignInLinkExpired: 'Dieser Link ist abgelaufen. Lassen Sie sich einen neuen geben.',
  SignInLinkUsed: 'Mit diesem Link hat sich schon jemand angemeldet. Für ein anderes Gerät brauchen Sie einen neuen.',
  NotSignedIn: 'Dieser Browser ist schon abgemeldet. Sie müssen nichts weiter tun.',
  InvalidRegister:
    'Das Register enthält Fehler und wurde nicht eingelesen. ' +
    'Laden Sie eine CSV-Datei hoch, in der jede Person einmal mit Nummer und Namen steht.',
  EmptyRegister:
    'In der Datei steht niemand. Wählen Sie eine, die unter den Überschriften für jede Person eine Zeile hat.',
  RegisterTooLarge:
    'Diese Datei ist zu groß. Ein Register fasst höchstens eine halbe Million Personen und 64 MiB. ' +
    'Entfernen Sie unnötige Spalten oder Zeilen.',
  RegisterIncomplete: 'Die Datei kam nicht vollständig an. Wählen Sie sie noch einmal.',
  NobodyNew:
    'Dieses Register ändert nichts: Alle darin sind oder waren unter demselben Namen Mitglied. ' +
    'Ehemalige werden so nicht wieder aufgenommen. Prüfen Sie, ob es die richtige Datei ist.',
  ImportUnderWay:
    'Ein anderes Register ist noch in Arbeit. Bestätigen oder verwerfen Sie es zuerst, oder warten Sie, bis es eingelesen ist.',
  NoSuchImport:
    'Dieses Register wartet auf keine Entscheidung. Vielleicht wurde es schon bestätigt oder abgelehnt. ' +
    'Laden Sie die Seite neu, um den Stand zu sehen.',
  OwnImport:
    'Sie haben dieses Register schon eingelesen oder bestätigt. Jemand anderes aus der Verwaltung muss es auch bestätigen.',
  RegisterBeingEntered:
    'Gerade werden Mitglieder aus einem Register eingelesen. Warten Sie das ab, damit alle ins Wählerverzeichnis kommen.',
  PersonRequired:
    'Das kann nur eine Person im eigenen Namen tun. Melden Sie sich persönlich an, nicht als Betreiber oder für einen Partner.',
  CommunityAlreadyFounded: 'Hier gibt es schon eine Gemeinschaft. Lassen Sie sich von einem Mitglied einladen.',
  CommunityNotFounded: 'Hier gibt es noch keine Gemeinschaft. Gründen Sie zuerst eine.',
  CommunityNotInForce:
    'Die Gründung ist noch nicht abgeschlossen. Warten Sie, bis alle Gründungsmitglieder der Satzung zugestimmt haben.',
  CommunityInForceAlready:
    'Die Gründung ist schon abgeschlossen. Die Verwaltung kann weitere Personen als Mitglieder einladen.',
  InvalidRules:
    'Diese Regeln funktionieren nicht. Jede muss eine Abstimmung entscheiden können, und Fristen müssen im erlaubten Rahmen liegen. ' +
    'Prüfen Sie die Werte.',
  NoFoundersSeat:
    'Der Satzung stimmen nur eingeladene Gründungsmitglieder zu. Bitten Sie die Person, die die Gründung begonnen hat, um eine Einladung.',
  CharterAlreadyAccepted: 'Sie haben der Satzung schon zugestimmt. Sie müssen nichts weiter tun.',
  FirstFounderOnly: 'Zur Gründung lädt nur die Person ein, die sie begonnen hat. Wenden Sie sich an sie.',
  SeatStillOffered:
    'Diese Einladung gilt noch, oder ihr Platz ist nicht frei. ' +
    'Warten Sie, bis sie abläuft, oder melden Sie sie als verloren, falls sie unbenutzt ist.',
  StewardRequired: 'Das kann nur jemand aus der Verwaltung. Bitten Sie dort um Hilfe.',
  InvitationNotValid:
    'Der Link ist nicht vollständig, oder die Einladung wurde ersetzt. ' +
    'Öffnen Sie ihn noch einmal von dort, wo Sie ihn bekommen haben, oder lassen Sie sich einen neuen geben.',
  InvitationExpired: 'Diese Einladung ist abgelaufen. Lassen Sie sich eine neue geben.',
  InvitationSpent: 'Jemand hat diese Einladung schon benutzt. Lassen Sie sich eine neue geben.',
  InvitationRevoked: 'Diese Einladung wurde zurückgenommen. Fragen Sie die Person, die sie geschickt hat.',
  InvitationNotOpen:
    'Diese Einladung ist nicht offen. Vielleicht wurde sie schon benutzt oder zurückgenommen. ' +
    'Laden Sie die Seite neu, um den Stand zu sehen.',
  InvitationNotAccepted:
    'Dafür braucht es eine angenommene Einladung. Bitten Sie die Verwaltung um eine, und nehmen Sie sie an.',
  AlreadyLinked:
    'Dieses Konto ist hier schon bekannt. Ist die Einladung oder der Code für jemand anderen, braucht diese Person ein eigenes Konto.',
  LinkingDelayed: 'Sie sind beigetreten, aber Ihr Zugang wird noch eingerichtet. Versuchen Sie es gleich noch einmal.',
  PersonNotLinked:
    'Diese Person ist hier nicht bekannt. Prüfen Sie Ihre Auswahl, oder lassen Sie sie von der Verwaltung einladen.',
  NotOwnToken: 'Sie können ein Token nur für sich selbst erstellen. Andere tun das selbst oder fragen den Betreiber.',
  TokensFromElsewhere: 'Dieser Dienst stellt keine Tokens aus. Sie bekommen eines beim Anmeldedienst der Gemeinschaft.',
  NotAnApplicant:
    'Von dieser Person ist keine Bewerbung offen. Vielleicht wurde schon entschieden. Laden Sie die Seite neu, um den Stand zu sehen.',
  NamedAsRegistered:
    'Im Verzeichnis steht ein Mitglied mit demselben Namen. ' +
    'Ist es dieselbe Person, dann nehmen Sie sie nicht noch einmal auf, sondern geben Sie ihr Zugang zu ihrer Mitgliedschaft. ' +
    'Ist es jemand anderes, dann sagen Sie es unten.',
  AlreadyMember: 'Diese Person hat sich schon beworben oder ist beigetreten. Eine neue Bewerbung ist nicht nötig.',
  RoleNeedsDecision:
    'Bei der Aufnahme lässt sich nur das Amt im Lager vergeben. Beantragen Sie für andere Ämter danach eine Abstimmung.',
  SupportedAdmission: 'Sie haben schon zugestimmt. Es muss noch jemand aus der Verwaltung zustimmen.',
  RefusedBefore: 'Sie haben diese Bewerbung schon einmal abgelehnt. Über den Widerspruch entscheidet jemand anderes.',
  AppliedTooEarly:
    'Für eine neue Bewerbung ist es zu früh. ' +
    'Warten Sie nach einer Ablehnung 30 Tage, nach einem Ausschluss ein Jahr und nach einem Austritt während einer Aussetzung bis zu deren Ende.',
  SuspendedAlready: 'Die Mitgliedschaft ist schon ausgesetzt. Eine weitere Aussetzung geht erst danach.',
  RecalledByVoteOnly: 'Diese Person hat ein Amt, das nur eine Abstimmung nehmen kann. Beantragen Sie stattdessen das.',
  SuspensionLimit:
    'Die Aussetzung wäre schon vorbei oder zu lang: Erlaubt sind 30 Tage im Jahr. ' +
    'Wählen Sie ein anderes Ende, oder beantragen Sie eine Abstimmung über die Mitgliedschaft.',
  NoSuspensionMoved:
    'Diese Aussetzung wartet auf keine Bestätigung. Vielleicht sind die drei Tage um, oder sie wurde geändert. ' +
    'Laden Sie die Seite neu, um den Stand zu sehen.',
  AnotherSteward: 'Sie haben das selbst angestoßen. Bestätigen muss es jemand anderes aus der Verwaltung.',
  RelinkingNotValid:
    'Dieser Code passt nicht, wurde schon benutzt oder ist zu alt. Vergleichen Sie ihn mit dem Link oder dem Brief. ' +
    'Stimmt er, dann bitten Sie in der Verwaltung um einen neuen.',
  RelinkingUnderWay:
    'Für diese Person ist schon ein neuer Zugang bestätigt. Warten Sie, bis er gilt, oder stoppen Sie ihn zuerst.',
  NoRelinking:
    'Kein neuer Zugang wartet auf diesen Schritt. Vielleicht ist der Vorgang beendet oder der Code noch nicht eingegeben. ' +
    'Laden Sie die Seite neu, um den Stand zu sehen.',
  NotSuspended: 'Es gibt gerade keine Aussetzung zu beenden. Laden Sie die Seite neu, um den Stand zu sehen.',
  NotTheirSuspension: 'Vorzeitig beenden können das nur die aus der Verwaltung, die es entschieden haben.',
  LetterNotNeeded:
    'Dieses Mitglied hat schon ein Konto und braucht keinen Brief mit Code. Stellen Sie bei Bedarf den Zugang wieder her.',
  StrikingUnderWay: 'Die Streichung ist schon bestätigt. Sie gilt nach zwei Wochen, wenn niemand sie stoppt.',
  NoStriking:
    'Keine Streichung wartet auf diesen Schritt. Vielleicht wurde sie schon bestätigt oder gestoppt. ' +
    'Laden Sie die Seite neu, um den Stand zu sehen.',
  NothingToAppeal:
    'Hier ist kein Widerspruch möglich oder zu entscheiden. Bei einer Aussetzung sind dafür jeweils sieben Tage Zeit. ' +
    'Laden Sie die Seite neu, um den Stand zu sehen.',
  AppealedBefore: 'Sie haben schon widersprochen, und das geht nur einmal. Den Stand finden Sie auf Ihrer Seite.',
  NotAJudge: 'Darüber urteilen nur die ausgelosten, aktiven Mitglieder. Warten Sie deren Entscheidung ab.',
  JudgedAlready: 'Sie haben Ihr Urteil schon abgegeben. Sie müssen nichts weiter tun.',
  NotAMember: 'Diese Person ist kein aktives Mitglied. Sehen Sie in der Mitgliederliste nach.',
  RoleHeldAlready: 'Diese Person hat das Amt schon für dieselbe Zeit. Ändern Sie Person, Amt oder Enddatum.',
  RoleNotHeld: 'Diese Person hat das Amt zurzeit nicht. Sehen Sie in der Mitgliederliste nach.',
  TermNotOver: 'Die Amtszeit läuft noch. Sie endet zum festgelegten Zeitpunkt von selbst.',
  RoleMinimum:
    'Dann hätten zu wenige ein Amt, das die Gemeinschaft braucht. Schlagen Sie zuerst jemand anderen dafür vor.',
  NotInTheCatalogue:
    'Ein genanntes Material steht nicht im Katalog. Prüfen Sie den Code, oder lassen Sie es vom Lager oder der Verwaltung eintragen.',
  PartyNotRegistered:
    'Ein genannter Partner ist nicht eingetragen oder wurde ausgeschlossen. ' +
    'Wählen Sie einen eingetragenen, oder lassen Sie die Verwaltung einen neuen eintragen.',
  PartyRetired: 'Dieser Eintrag wurde stillgelegt. Falls Sie ihn doch brauchen, tragen Sie ihn neu ein.',
  PartyInUse:
    'Dieser Partner kommt in den Materialbüchern, einem Protokoll oder einem Beschluss vor und kann deshalb nicht stillgelegt werden. Sie können den Namen berichtigen oder den Ausschluss vorschlagen.',
  PartyStillTied:
    'Dieser Partner hat noch eine Vertretung oder einen verbundenen Partner. Entfernen Sie diese zuerst auf seiner Seite.',
  NameUnchanged: 'So lautet der Name bereits. Geben Sie den richtigen Namen ein, oder lassen Sie ihn, wie er ist.',
  NotYourName:
    'Wer ein Konto hat, berichtigt den eigenen Namen selbst. Für Mitglieder ohne Konto tut es die Verwaltung. Bitten Sie die Person oder die Verwaltung darum.',
  AlliedAlready: 'Dieser Partner ist schon verbündet. Eine weitere Abstimmung ist nicht nötig.',
  OwnAffiliate: 'Ein Partner kann nicht mit sich selbst verbunden sein. Wählen Sie einen anderen.',
  AffiliatedAlready: 'Die beiden Partner sind schon verbunden. Sie müssen nichts weiter tun.',
  NotAffiliated: 'Die beiden Partner sind nicht verbunden. Laden Sie die Seite neu, um den Stand zu sehen.',
  NotRepresented: 'Diese Person vertritt den Partner nicht. Laden Sie die Seite neu, um den Stand zu sehen.',
  InvalidTerm:
    'Das Ende ist schon vorbei oder zu weit entfernt. Wählen Sie einen Tag innerhalb der nächsten drei Jahre.',
};
