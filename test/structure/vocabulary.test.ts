// Pages and emails use one word for one thing. The API and the code keep their own names.
import { expect, test } from '@jest/globals';
import { englishCatalogue } from '#app/english-catalogue.ts';
import { parsePattern, readCatalogue, type Language, type ParsedPattern } from '#messages';

const PORTUGUESE = {
  'tentativa de desvio': /pedidos? recusados?/i,
  // Alone, a "fuga" is an escape, an accepted complaint has only been received, and a "pilha" is a battery.
  'fuga de líquido ou gás': /\bfuga\b(?! de líquido)/i,
  procedente: /queixa.* foi aceite|aceit\w+ a queixa/i,
  monte: /\bpilhas?\b/i,
  contestar: /impugn/i,
};

/** The word to use, and the ones that it replaces. */
const VOCABULARY = {
  en: {
    meeting: /\bsessions?\b/i,
    email: /\b(test|by|send|sent|no) letters?\b|\bnotices\b/i,
    judges: /arbiters (have|who|are drawn|decide|rule)/i,
    'the record': /\bthe log\b|read the past/i,
    dispute: /\b(a|the|this|open|your) cases?\b(?! file)/i,
    'siphon attempt': /refused requests?|\bstones?\b/i,
    'blocked offer': /denied offers?/i,
    'call for help': /\brall(y|ies)\b/i,
    submit: /\bhand(s|ed)? (it |them )?in\b/i,
    resolution: /only a statement|as a statement/i,
    'random draw': /\bby lot\b/i,
  },
  de: {
    'unerlaubte Anfrage': /abschöpf|abgewiesene\w* Anfrage|\bSteine?\b/i,
    // The police seize things with "sicherstellen". A hold is a "Postensperre", because a "Sperre" is a barrier.
    'Posten sperren': /sicher(ge|zu)?stell/i,
    Aufsicht: /wächter/i,
    Bestätigung: /zeugenaussage/i,
    zurückbekommen: /rückerhalt/i,
    // Only a complaint is "abgewiesen", which is also its badge.
    Ablehnung: /abweisung|verweiger|^(?!.*Beschwerde|Abgewiesen$).*abgewiesen/i,
    '„…“': /”/,
    Protokoll: /Niederschrift/,
    Lagerhalter: /\b(das|ins|vom|aus dem) Lager\b|^im Lager$/i,
    Aufnahmeantrag: /bewerb/i,
    Notbeschluss: /Eilentscheidung/,
  },
  pt: { ...PORTUGUESE, reunião: /\bsess(ão|ões) de emergência|\bna sessão\b/i },
  // This sees the Portuguese texts that Brazil shares, too. So a new one with a European word needs its Brazilian twin.
  'pt-BR': {
    ...PORTUGUESE,
    celular: /telemóve/i,
    tela: /ecrã/i,
    arquivo: /ficheiro/i,
    registrar: /\bregist(?!r)/i,
    estoque: /existências|armazém/i,
    // In Brazil, a "ligação" is a phone call, and "Retirada" means collected.
    link: /ligaç(ão|ões)/i,
    Cancelada: /^retirad[ao]\.?$/i,
    compartilhar: /\bpartilh/i,
    estatuto: /estatutos/i,
    pauta: /ordem de trabalhos/i,
    Entrar: /(inici|termin)\w+ (a )?sessão/i,
    // The words of a cooperative of catadores.
    cooperado: /\bmembros?\b/i,
    galpão: /\bpátio\b/i,
    diretoria: /conselh/i,
    // A council has a reunião, and only the members an assembleia.
    assembleia: /^(?!.*diretor).*reuni(ão|ões)|\bsess(ão|ões) de emergência|\bna sessão\b/i,
    organização: /\bentidades?\b/i,
    'quem guarda': /detentor|custódia/i,
    dono: /propriet|propriedade/i,
    romaneio: /notas? de entrega/i,
    pendência: /casos? em aberto/i,
  },
};

/** A name is taken out of a stored title by that title's words, so they never change. */
const STORED = /(^|\.)generatedTitles\./;

/** The search also understands words that no page uses. */
const NEVER_SHOWN = /^search\.vocabulary\./;

/** Some lists of texts have codes among them. */
const CODE = /^[a-z-]+$/;

/** What a reader can see of a pattern: not the names of its placeholders. */
const wordsOf = (parsed: ParsedPattern): string =>
  parsed
    .map((element) => {
      if ('children' in element) return wordsOf(element.children);
      if ('options' in element)
        return Object.values(element.options)
          .map(({ value }) => wordsOf(value))
          .join(' / ');
      return element.type === 0 ? element.value.replace(/\]\([^)]*\)?|`[^`]*`/g, '') : '…';
    })
    .join('');

test.each(Object.entries(VOCABULARY))('no text in %s uses a word that another has replaced', (language, words) => {
  const catalogue = language === 'en' ? englishCatalogue() : readCatalogue(language as Language);
  const found = Object.entries(catalogue).flatMap(([key, pattern]) => {
    const isExempt = STORED.test(key) || NEVER_SHOWN.test(key) || CODE.test(pattern);
    const text = isExempt ? '' : wordsOf(parsePattern(pattern));
    return Object.entries(words).flatMap(([word, replaced]) => (replaced.test(text) ? `${key}: say ${word}` : []));
  });
  expect(found).toEqual([]);
});

test('German says Protokoll only for the minutes of a meeting', () => {
  const english = englishCatalogue();
  const others = Object.entries(readCatalogue('de')).filter(
    ([key, text]) => /protokoll/i.test(text) && !/\bminutes\b/i.test(english[key] ?? ''),
  );
  expect(others).toEqual([]);
});
