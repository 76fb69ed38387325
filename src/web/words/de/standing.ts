// Ein Mitglied: was es hier ist und tut, und was andere daran ändern können.
import type { Words } from '../en/index.ts';
import { count, first, spelled } from './grammar.ts';

const gone = { died: 'verstorben', 'moved-away': 'weggezogen' } as const;

export const standing: Words['standing'] = {
  member: {
    is: (roles) => `ist ${roles}.`,
    state: {
      applied: 'möchte beitreten.',
      refused: 'wurde nicht aufgenommen.',
      suspended: 'ist vorübergehend gesperrt.',
      left: 'ist ausgetreten.',
      expelled: 'wurde durch Abstimmung ausgeschlossen.',
    },
    you: 'Das sehen andere Mitglieder von Ihnen.',
    yourPage: 'Zu Ihrer eigenen Seite',
    decide: 'Über die Bewerbung entscheiden',
    does: 'Aufgaben',
    plain: 'Stimmt ab und stellt Anträge wie alle Mitglieder.',
    byVote: 'Durch Abstimmung übertragen',
    since: (day) => `seit ${day}`,
    until: (day) => `bis ${day}`,
    resting: 'Ruht, solange die Mitgliedschaft ausgesetzt ist.',
    layDown: 'Niederlegen',
    layDownOf: (role) => `${role} niederlegen`,
    actsFor: 'Handelt für',
    story: 'Seit wann',
    asked: 'Beitritt beantragt',
    founded: 'Hat die Gemeinschaft mitgegründet',
    letInBy: (name) => `Aufgenommen von ${name}`,
    registered: 'Mitglied durch das Register',
    left: { left: 'Ausgetreten', expelled: 'Durch Abstimmung ausgeschlossen' },

    vote: 'Aufgabe übertragen oder entziehen',
    voteHow: 'Darüber stimmen alle ab. Schreiben Sie, warum, und reichen Sie den Antrag dann ein.',
    grant: 'Eine Aufgabe vorschlagen',
    recall: (role) => `Vorschlagen, dass die Person nicht mehr ${role} ist`,
    expel: 'Den Ausschluss vorschlagen',
    misspelt: 'Der Name ist falsch',
    misspeltHow: 'Die Person kam über ein Verzeichnis und hat kein Konto. Deshalb berichtigt die Verwaltung den Namen.',
    suspend: 'Mitgliedschaft aussetzen',
    suspendHow: 'Wenn etwas nicht auf eine Abstimmung warten kann: Drohung, Belästigung, Diebstahl.',
    suspendAct: 'Ansehen, wie das geht',
    isLost: 'Alle Geräte sind verloren. Stand ansehen',
    lost: 'Kann sich nicht anmelden',
    lostHow:
      'Alle Geräte sind verloren, oder die Person ist Mitglied durch das Register und war noch nie angemeldet. Sie bekommen einen Link für die Person. Auch jemand anderes aus der Verwaltung muss sie erkennen.',
    lostAct: 'Wieder hereinlassen',
    gone: 'Verstorben oder weggezogen',
    goneHow:
      'Jemand anderes aus der Verwaltung muss das bestätigen. Dann endet die Mitgliedschaft nach zwei Wochen, wenn weder die Verwaltung noch die Person selbst widerspricht.',
    ways: { died: 'Verstorben', 'moved-away': 'Weggezogen' },
    sayGone: 'Melden',
    stewards: 'Was Sie in der Verwaltung tun können',
  },

  striking: {
    title: (name) => `Ist ${name} nicht mehr da?`,
    moved: (by, name, because) => `${by} sagt, dass ${name} ${gone[because]} ist.`,
    next: 'Wenn das noch jemand aus der Verwaltung bestätigt, endet die Mitgliedschaft nach zwei Wochen. Bis dahin können die Person selbst und alle aus der Verwaltung das verhindern.',
    confirm: (name) => `Ja, ${name} ist nicht mehr da`,
    stop: (name) => `Nein, ${name} ist noch da`,
    ends: (name, when) => `Die Mitgliedschaft von ${name} endet: ${when}`,
    confirmed: (because) =>
      `Zwei aus der Verwaltung sagen: ${gone[because]}. Bis dahin können die Person selbst und alle aus der Verwaltung das verhindern.`,
  },

  relinking: {
    title: 'Verlorene Geräte',
    headline: (n) =>
      n === 0
        ? ['Niemand wartet darauf,', 'wieder hereinzukommen.']
        : [
            count(n, 'Ein Mitglied', `${first(spelled(n))} Mitglieder`),
            `${count(n, 'hat', 'haben')} alle Geräte verloren.`,
          ],
    how: 'Wenn jemand alle Geräte verloren hat, öffnen Sie die Seite der Person bei den Mitgliedern. Dort können Sie sie wieder hereinlassen.',
    moved: (by, name) => `${by} hat einen Link, mit dem ${name} zurückkommt.`,
    unclaimed: (name, day) => `${name} hat ihn noch nicht geöffnet. Er gilt bis ${day}.`,
    recognise: (name) => `Haben Sie ${name} getroffen oder gesprochen?`,
    compare: 'Lassen Sie sich die Nummer vorlesen, die das neue Gerät zeigt. Bestätigen Sie nur, wenn es diese ist:',
    compareSeveral:
      'Mehrere Geräte haben den Link geöffnet. Lassen Sie sich die Nummer vorlesen, die das richtige zeigt, und bestätigen Sie nur diese:',
    confirm: (number) => `Ich erkenne die Person: ${number}`,
    own: 'Auch jemand anderes aus der Verwaltung muss die Person erkennen.',
    confirmed: (names, name, when) =>
      `${names} haben ${name} erkannt. Das neue Gerät gilt ab: ${when}. Bis dahin können ${name} und alle aus der Verwaltung das verhindern.`,
    stop: 'Abbrechen',
    stopFor: (name) => `Für ${name} abbrechen`,
    showLink: 'Link noch einmal zeigen',

    link: {
      title: (name) => ['Lassen Sie', `${name} wieder herein.`],
      subject: (name) => `Zurück zu ${name}`,
      how: 'Vergewissern Sie sich, dass es die richtige Person ist. Lassen Sie sie den Code mit dem neuen Gerät scannen, oder schicken Sie den Link.',
      next: 'Wie es weitergeht',
      steps: [
        ['Die Person öffnet den Link', 'Dann zeigt ihr neues Gerät eine Nummer.'],
        [
          'Noch jemand aus der Verwaltung erkennt sie',
          'Durch ein Treffen oder einen Anruf, und durch Vergleichen der Nummer.',
        ],
        ['Eine Woche später ist sie zurück', 'Mit Namen, Aufgaben und Stimme. Die verlorenen Geräte sind abgemeldet.'],
      ],
    },

    back: {
      title: (name) => ['Kommen Sie zurück', `zu ${name}.`],
      how: 'Jemand aus der Verwaltung hat Ihnen diesen Link gegeben, weil Sie Ihre Geräte verloren haben. Öffnen Sie ihn auf dem Gerät, das Sie künftig benutzen.',
      again: 'Haben Sie den Link hier schon geöffnet, und ist eine Woche vorbei? Dann lassen Sie das Feld leer.',
      accountFirst: 'Melden Sie sich zuerst an, mit dem Konto, das Sie von nun an benutzen.',
      act: 'Das bin ich',
      waits: ['Jetzt muss Sie noch jemand', 'aus der Verwaltung erkennen.'],
      tell: 'Treffen Sie jemanden, oder rufen Sie an, und sagen Sie diese Nummer:',
      later: 'Eine Woche danach sind Sie zurück. Öffnen Sie dann diese Seite noch einmal.',
      recognised: (when) => ['Zwei aus der Verwaltung haben Sie erkannt.', `Sie sind zurück: ${when}.`],
      come: 'Öffnen Sie dann diese Seite noch einmal, auf diesem Gerät.',
      over: ['Das wurde abgebrochen,', 'oder es hat zu lange gedauert.'],
      ask: 'Bitten Sie jemanden aus der Verwaltung um einen neuen Link.',
      another:
        'Dieser Link ist für jemanden, der alle Geräte verloren hat. Lassen Sie die Person ihn auf ihrem neuen öffnen.',
    },
  },

  suspension: {
    title: 'Aussetzung',
    back: (name) => `Zurück zu ${name}`,
    should: (name) => [`Soll die Mitgliedschaft von ${name}`, 'ausgesetzt werden?'],
    is: (name, day) => [`Die Mitgliedschaft von ${name} ist ausgesetzt`, `bis ${day}.`],
    appeals: (name) => [name, 'widerspricht der Aussetzung.'],
    suspend: (name) => [`Die Mitgliedschaft von ${name}`, 'aussetzen.'],
    grounds: {
      'threat-or-violence': 'jemanden bedroht oder verletzt hat',
      harassment: 'jemanden belästigt hat',
      'taking-of-material': 'Material entwendet hat',
      impersonation: 'sich für jemand anderen ausgegeben hat',
      disruption: 'andere von ihrer Arbeit abgehalten hat',
    },
    done: {
      'threat-or-violence': 'Jemanden bedroht oder verletzt',
      harassment: 'Jemanden belästigt',
      'taking-of-material': 'Material entwendet',
      impersonation: 'Sich für jemand anderen ausgegeben',
      disruption: 'Andere von ihrer Arbeit abgehalten',
    },
    says: (who, many, name, what) => `${who} ${count(many, 'sagt', 'sagen')}, dass ${name} ${what}.`,
    inConfidence: 'Die Gründe lesen nur die Person selbst, Amtsträger und wer darüber urteilt.',
    confirmUntil: (when) =>
      `Jemand anderes aus der Verwaltung kann das bestätigen, bis: ${when}. Sonst wird nichts daraus.`,
    confirm: (day) => `Aussetzen bis ${day}`,
    see: (name) => `Zur Aussetzung von ${name}`,
    what: 'Was das bedeutet',
    meaning:
      'Die Person sieht und tut nur, was auch Fremde dürfen. Aufgaben ruhen, und was sie hat, bleibt ihres. In Abstimmungen, die schon laufen, stimmt sie noch mit ab.',
    canAppeal: (name, when) =>
      `${name} kann widersprechen, bis: ${when}. Dann entscheiden Menschen, die ausgelost werden.`,
    appeal: 'Auf Ihrer Seite widersprechen',
    stands: 'Sie hat Bestand: Niemand hat rechtzeitig widersprochen, oder sie wurde bestätigt.',
    answer: (name) => `Was ${name} dazu sagt`,
    judges: 'Wer darüber urteilt',
    drawn: (names, when) => `Ausgelost: ${names}. Zeit bis: ${when}. Ohne Urteil endet die Aussetzung.`,
    found: (name, finding) => `${name}: ${finding === 'upheld' ? 'sie ist richtig' : 'sie ist falsch'}`,
    judge: 'Sie wurden ausgelost und urteilen mit',
    findings: { upheld: 'Die Aussetzung ist richtig', overturned: 'Sie ist falsch und endet' },
    reasons: 'Ihre Gründe',
    decide: 'Entscheiden',
    lift: 'Aussetzung jetzt beenden',
    ground: 'Was hat die Person getan?',
    choose: 'Wählen Sie',
    happened: 'Was ist geschehen?',
    happenedHint: 'Das lesen nur die Person selbst, Amtsträger und wer darüber urteilt.',
    howLong: 'Für wie lange?',
    days: (n, day) => `${first(n === 7 ? 'eine Woche' : n === 14 ? 'zwei Wochen' : `${spelled(n)} Tage`)}, bis ${day}`,
    longest: 'So lange wie möglich: 30 Tage in einem Jahr',
    move: 'Jemand anderen aus der Verwaltung um Bestätigung bitten',
    byVote: (name, roles) =>
      `${name} ist ${roles}. Dieses Amt kann nur eine Abstimmung entziehen, deshalb kann die Verwaltung hier nichts aussetzen.`,
    none: (name) => `Die Mitgliedschaft von ${name} ist nicht ausgesetzt.`,
  },

  claims: {
    title: 'Wer eine Stimme beansprucht',
    headline: (n) =>
      n === 0
        ? ['Niemand beansprucht', 'hier eine Stimme.']
        : [
            count(n, 'Eine Person', `${first(spelled(n))} Personen`),
            `${count(n, 'beansprucht', 'beanspruchen')} eine Stimme.`,
          ],
    how: 'Sie stehen nicht auf der Wählerliste und haben trotzdem abgestimmt. So eine Stimme liegt ungelesen beiseite. Sie zählt, wenn zwei aus der Verwaltung finden, dass die Person auf die Liste gehört.',
    until: (when) => `Frist: ${when}. Was dann nicht entschieden ist, zählt nicht.`,
    voted: (when) => `Abgestimmt: ${when}`,
    lost: 'Was dazu geschrieben wurde, ist gelöscht.',
    found: (name, isUpheld, reason) => `${name}: ${isUpheld ? 'sie soll zählen' : 'sie soll nicht zählen'}. ${reason}`,
    why: 'Warum?',
    whyHint: 'Das lesen die Verwaltung und die Person selbst.',
    uphold: 'Die Stimme soll zählen',
    reject: 'Sie soll nicht zählen',
    state: {
      open: 'Zwei aus der Verwaltung müssen sich einig sein.',
      upheld: 'Die Stimme zählt.',
      rejected: 'Die Stimme zählt nicht.',
      undecided: 'Niemand hat rechtzeitig entschieden, also zählt die Stimme nicht.',
    },
  },
};
