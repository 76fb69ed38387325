// The refusals of src/cases, in German.
export const cases = {
  NoSuchSubject:
    'Die Übergabe, der Posten oder die Ablehnung wurde nicht gefunden. Nennen Sie einen Posten, einen Posten mit einer seiner Übergaben oder eine Ablehnung.',
  MayNotOpenCase:
    'Einen Fall kann nur eröffnen, wer das Material abgegeben oder erhalten hat, es besitzt oder verwahrt oder abgewiesen wurde. Für die Gemeinschaft können das Lagerhalter und Verwalter tun. Wenden Sie sich an eine dieser Personen.',
  CaseOpenAlready: 'Dazu ist schon ein Fall offen. Nehmen Sie dort Stellung.',
  CaseRuledAlready:
    'Dazu gibt es schon eine Entscheidung, und sie ist endgültig. Jedes Mitglied kann eine andere Abhilfe beantragen.',
  NoSuchCase: 'Dieser Fall wurde nicht gefunden. Prüfen Sie den Link oder suchen Sie in der Liste der Fälle.',
  CaseClosed: 'Dieser Fall ist abgeschlossen oder seine Frist ist abgelaufen. Seine Seite zeigt das Ergebnis.',
  NotInTheCase:
    'Nur die Parteien und wer in der Sache gehandelt hat, können Stellung nehmen. Sagen Sie einer dieser Personen, was Sie wissen.',
  JudgeTakesNoSide:
    'Sie entscheiden diesen Fall und können deshalb nicht Stellung nehmen. Geben Sie stattdessen Ihr Votum ab.',
  TooManyStatements: 'Sie haben in diesem Fall schon 20 Stellungnahmen abgegeben. Warten Sie die Entscheidung ab.',
  MayNotFileCaseEvidence:
    'Nur Mitglieder und Vertretungen können Belege für einen Fall einreichen. Bitten Sie einen Verwalter um eine Einladung.',
  EvidenceOfAnother:
    'Diese Datei hat schon jemand anderes eingereicht. Entfernen Sie sie und erwähnen Sie sie in Ihrer Stellungnahme. Alle Mitglieder können sie sehen.',
  NotAJudgeOfTheCase:
    'Ein Votum kann nur abgeben, wer für diesen Fall ausgelost wurde und noch im Amt ist. Überlassen Sie diesen Personen die Entscheidung.',
  OtherSideNotHeard:
    'Die Gegenseite hat noch Zeit zu antworten. Geben Sie Ihr Votum ab, sobald sie geantwortet hat oder die halbe Frist verstrichen ist.',
  NotYourCase: 'Nur wer den Fall eröffnet hat, kann ihn zurückziehen. Wenden Sie sich an diese Person.',
  CaseStepNotDue: 'Dieser Schritt steht nicht an. Der Dienst erledigt ihn automatisch, Sie müssen nichts tun.',
};
