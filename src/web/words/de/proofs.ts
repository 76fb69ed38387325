// Checkpoints and proofs.
import type { Words } from '../en/index.ts';

export const proofs: Words['proofs'] = {
  link: 'Prüfen, ob die Chronik umgeschrieben wurde',
  download: 'Nachweis herunterladen',
  title: 'Schlüssel und Prüfpunkt',
  headline: ['Bewahren Sie einen Prüfpunkt auf,', 'dann kann niemand die Vergangenheit unbemerkt umschreiben.'],
  why: 'Auch nicht, wer diesen Dienst betreibt.',
  checkpoint: (entries) => `Prüfpunkt bei Eintrag ${entries}`,
  checkpointIs:
    'Das ist ein signierter Fingerabdruck der ganzen Chronik bis zu diesem Eintrag. Er ändert sich, sobald ein Eintrag verändert oder entfernt wird, und verrät nicht, was in den Einträgen steht.',
  save: 'Prüfpunkt speichern',
  key: 'Der öffentliche Schlüssel der Gemeinschaft',
  keyIs:
    'Mit diesem Schlüssel prüfen Sie einen Prüfpunkt, eine Quittung oder eine Fallakte. Er wird mit der Niederschrift jeder Sitzung gedruckt. Vergleichen Sie ihn mit einem Ausdruck.',
  later: 'Später prüfen',
  witness:
    'Führen Sie diesen Befehl auf einem anderen Computer aus, in dem Ordner mit dem gespeicherten Prüfpunkt. Er warnt Sie, wenn sich die Vergangenheit geändert hat. Bitten Sie eine unabhängige Stelle, etwa eine Nachbargemeinschaft, ihn täglich auszuführen.',
  limits:
    'Auch das Einspielen einer älteren Sicherung löst die Warnung aus. Ob ein Eintrag wahr ist, kann ein Prüfpunkt nicht zeigen.',
  toRecord: 'Die Chronik lesen',
  onPaper: (address) =>
    `Bewahren Sie diese Seite auf. Zeigt ${address} später einen anderen Schlüssel oder Prüfpunkt, wurde die Chronik oder ihr Schlüssel geändert.`,
};
