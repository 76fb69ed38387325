// The guardians' powers.
import type { Words } from '../en/index.ts';

export const guardians: Words['guardians'] = {
  vetoes: 'Veto der Wächter',
  vetoedBy: (name: string, when: string) => `Veto: ${name}, ${when}`,
  vetoUntil: (deadline: string) => `Vetofrist: ${deadline}.`,
  veto: {
    title: 'Veto gegen diesen Beschluss einlegen',
    fields: {
      ground: {
        label: 'Aus welchem Grund?',
        options: {
          'breaks-charter': 'Er verstößt gegen die Satzung',
          'harm-to-persons': 'Er würde Menschen schaden',
          'irreversible-harm': 'Er würde bleibenden Schaden anrichten',
          'flawed-procedure': 'Das Verfahren war fehlerhaft',
          unlawful: 'Er ist rechtswidrig',
        },
      },
      reasons: { label: 'Ihre Begründung', hint: 'Sie ist öffentlich.' },
    },
    consequence:
      'Ein Veto lässt sich nicht zurücknehmen. Sobald genug Wächter eines eingelegt haben, ist der Beschluss gestoppt, und die Mitglieder stimmen darüber ab, ob er trotzdem gilt.',
    submit: 'Veto einlegen',
  },
  suspensions: {
    question: 'Richtet eine Klausel Schaden an?',
    who: 'Ein Wächter kann eine fehlerhafte Klausel bis zu 72 Stunden aussetzen. Alles darüber hinaus braucht eine Abstimmung.',
    until: (until) => `Ausgesetzt bis ${until}`,
    by: (name) => `Ausgesetzt von ${name}.`,
    extend: 'Verlängerung beantragen',
  },
  suspend: {
    title: 'Diese Klausel aussetzen',
    fields: {
      ground: {
        label: 'Aus welchem Grund?',
        options: {
          'endangers-people': 'Sie gefährdet Menschen',
          'hits-whom-it-should-not': 'Sie trifft die Falschen',
          'contradicts-another-clause': 'Sie widerspricht einer anderen Klausel',
          'cannot-be-carried-out': 'Sie lässt sich nicht umsetzen',
        },
      },
      until: { label: 'Bis', hint: 'Leer lassen für die längste erlaubte Zeit: 72 Stunden ab der ersten Aussetzung.' },
    },
    consequence:
      'Die Aussetzung gilt sofort, und Sie können das nur einmal tun. Geschütztes Material gelangt dadurch nie nach außen.',
    submit: 'Aussetzen',
  },
  order: {
    title: 'Sperre anordnen',
    fields: {
      title: { label: 'Titel', hint: 'Etwa „Diese Woche geht kein Kupfer hinaus“.' },
      reasons: { label: 'Ihre Begründung', hint: 'Sie ist öffentlich.' },
      materials: {
        label: 'Nur diese Materialien',
        hint: 'Die Sperre gilt für sie an jedem Ort. Ohne Auswahl gilt sie für alle Materialien.',
      },
      parties: { label: 'Nur diese Außenstehenden', hint: 'Ohne Auswahl gilt die Sperre für alle Außenstehenden.' },
      exceptions: { label: 'Ausgenommene Außenstehende' },
      transit: {
        label: 'Ware, die schon unterwegs ist',
        options: { finish: 'Sie darf noch zugestellt werden', return: 'Sie darf nur zurückkommen' },
      },
      until: {
        label: 'Bis',
        hint: 'Ihre Anordnung gilt höchstens 72 Stunden. Ein späterer Zeitpunkt gilt nur, wenn eine Abstimmung sie bestätigt.',
      },
    },
    consequence:
      'Die Sperre gilt sofort, und nur eine Abstimmung kann sie vorzeitig aufheben. Die Anordnung lässt sich erst wiederholen, wenn eine Abstimmung sie bestätigt hat.',
    submit: 'Sperre jetzt verhängen',
  },
  ways: {
    ask: (names) => `Wächter können sofort eine Sperre anordnen. Wenden Sie sich an ${names}.`,
    noGuardian: 'Die Gemeinschaft hat keine Wächter. Über eine Sperre muss daher abgestimmt werden.',
    session:
      'Am schnellsten wird in einer Notsitzung abgestimmt. Beantragen Sie zuerst die Sperre, damit sie auf die Tagesordnung kommen kann.',
    call: 'Notsitzung einberufen',
  },
  barriers: {
    title: 'Sperren',
    about:
      'Eine Sperre verhindert eine Zeit lang, dass Material an Außenstehende geht. Sie wird beschlossen oder von einem Wächter für bis zu 72 Stunden angeordnet.',
    none: 'Bisher gab es keine Sperre.',
    propose: 'Sperre beantragen',
    lift: 'Aufhebung beantragen',
    allMaterials: 'Sie betrifft alle Materialien.',
    materials: (names) => `Sie betrifft ${names}.`,
    allOutsiders: 'Sie gilt für alle Außenstehenden.',
    parties: (names) => `Sie gilt für ${names}.`,
    except: (names) => `Ausgenommen: ${names}.`,
    stands: (until) => `In Kraft bis ${until}.`,
    ended: (when) => `Beendet: ${when}.`,
    lifted: 'Durch Abstimmung aufgehoben.',
    liftedUntil: (until) => `Aufgehoben bis ${until}.`,
    byVote: (when) => `Durch Abstimmung verhängt, ${when}`,
    byGuardian: (name, when) => `Anordnung eines Wächters: ${name}, ${when}`,
    liftingVote: 'Die Abstimmung über die Aufhebung',
    ifRatified: (until) => `Wird sie rechtzeitig bestätigt, bleibt sie bis ${until} in Kraft.`,
  },
  rallies: {
    title: 'Aufrufe',
    about: 'Ein Aufruf holt alle an einen Ort. Dafür braucht es eine Abstimmung.',
    none: 'Bisher gab es keinen Aufruf.',
    propose: 'Aufruf beantragen',
    on: (place, until) => `Treffpunkt: ${place}, bis ${until}.`,
    over: (place, when) => `${place}. Beendet: ${when}.`,
  },
  emergencies: {
    title: 'Eilentscheidungen',
    about:
      'Was eine Notsitzung beschließt oder ein Wächter anordnet, läuft aus, wenn keine gewöhnliche Abstimmung es bestätigt.',
    none: 'Bisher gab es keine Eilentscheidung.',
    what: {
      'barrier-raised': 'Die Sperre wurde per Eilentscheidung verhängt.',
      'barrier-lifted': 'Die Sperre wurde per Eilentscheidung aufgehoben.',
      'rally-mandated': 'Der Aufruf erging per Eilentscheidung.',
      'protocol-adopted': 'Das Protokoll wurde per Eilentscheidung angenommen.',
    },
    ratified: 'Eine Abstimmung hat das bestätigt.',
    expires: (until) => `Diese Entscheidung gilt bis ${until}.`,
    expired: 'Diese Entscheidung ist ausgelaufen.',
    notAgain: 'Sie lässt sich erst wiederholen, wenn eine gewöhnliche Abstimmung sie bestätigt hat.',
    ratify: 'Bestätigung beantragen',
  },
};
