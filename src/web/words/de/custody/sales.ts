// Words for sales, gifts and returns that a keeper records, in German.
import type { Words } from '../../en/index.ts';

export const sales: Words['custody']['sales'] = {
  acts: {},
  privateBuyers: 'Privatkunden',
  amount: 'Menge',
  earlier: 'Es war schon früher',
  when: 'Wann war das?',
  sale: {
    title: 'Verkaufen oder verschenken',
    to: 'Wer bekommt es?',
    toHint:
      'Die Namen der Käufer sind öffentlich. Wählen Sie für Privatleute den gemeinsamen Eintrag für Privatkunden.',
    holderOnly: 'Solange jemand anderes den Posten verwahrt, kann nur diese Seite ihn kaufen.',
    other: 'Ein neuer Käufer…',
    name: 'Name des Betriebs oder der Organisation',
    withAccount: (name) => `${name} (muss annehmen)`,
    note: 'Das Eigentum geht sofort über, und es wird vermerkt, dass Sie es eingetragen haben. Wer ein Konto hat, bekommt stattdessen ein Angebot.',
    act: 'Verkauf oder Schenkung eintragen',
  },
  back: {
    title: 'Eine Rückgabe eintragen',
    place: 'Wo ist es jetzt?',
    whose: 'Wem gehört es jetzt?',
    ours: 'Es gehört uns',
    theirs: (owner) => `Wir verwahren es nur. Es bleibt Eigentum von ${owner}`,
    note: (holder) => `Es wird vermerkt, dass Sie das eingetragen haben, ohne Bestätigung von ${holder}.`,
    act: 'Rückgabe eintragen',
  },
  collected: {
    title: (buyer) => `Hat ${buyer} es übernommen?`,
    text: 'Ohne Konto kann dort niemand das Angebot annehmen. Sie können die Übernahme eintragen.',
    askKeeper: (buyer) => `${buyer} hat kein Konto. Bitten Sie einen Lagerhalter, die Übernahme einzutragen.`,
    act: 'Übernahme eintragen',
  },
  wentTo: (receiver) => `Übernommen von ${receiver}.`,
  entered: (keeper, absent) => `Eingetragen von ${keeper ?? 'einem Lagerhalter'}, nicht bestätigt von ${absent}.`,
  waits: (receiver) => `Die Übernahme von ${receiver} gilt, sobald eine zweite Person sie bestätigt.`,
  completes: 'Die andere Seite hat kein Konto, deshalb prüft es sonst niemand.',
  keepersOnly: 'Nur Lagerhalter können diesen Posten verkaufen oder verschenken.',
};
