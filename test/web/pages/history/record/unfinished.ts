// Reads the whole record as somebody sees it, and finds the sentences that were not filled in.
import { wordsIn } from '#web/site/words.ts';
import { Browser } from '../../../../support/plain-browser.ts';

/** A placeholder, an id or its first eight digits, or a value that was printed by mistake. */
const RAW = /\{\w+\}|\b(?=\d*[a-f])(?=[a-f]*\d)[0-9a-f]{8}\b|\b(undefined|null|NaN)\b|\[object/;

export async function findUnfinishedSentences(url: string, token?: string): Promise<string[]> {
  const reader = new Browser(url, token === undefined ? {} : { authorization: `Bearer ${token}` });
  const sentences: string[] = [];
  for (let path: string | undefined = '/record'; path !== undefined;) {
    const { status, html } = await reader.open(path);
    if (status !== 200) return [`${path} answered ${status}`];
    for (const [entry] of html.matchAll(/<li data-entry.*?<\/li>/gs))
      sentences.push(
        entry
          .replace(/<dl class="stored-event">.*?<\/dl>/gs, '')
          .replace(/<\/?(a|bdi)\b[^>]*>/g, '')
          .replace(/(<[^>]+>)+/g, ' '),
      );
    path = /href="(\/record\?before=\d+)"/.exec(html)?.[1];
  }
  if (sentences.length === 0) return ['The record shows no entries.'];
  return sentences.filter((sentence) => RAW.test(sentence) || sentence.includes(wordsIn('en').record.unnamed));
}
