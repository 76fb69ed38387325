// Iva tells of the night of the barges, and answers what Meridian has told the press.
import type { Json, Script } from './script.ts';

const NIGHT = `They lay at anchor off the river mouth on the evening of 11 September, and all of them were empty. I called everybody to the Hall of the Biolooms for four in the morning.

At four, too few had come. Our charter asks for half of us, so we waited, and people went knocking on doors.

We voted for an hour: [1]. From six o’clock, nothing could go to outsiders.

## What we decided

The protocol is called [2]. It has an end date, and all of us will vote on it again.

Then the Carnival opened, as planned.

[3]`;

const ANSWER = `Meridian says that nobody here was ever refused. Our record counts [1] since the founding, and each one is kept with the protocol that refused it.

The protocol that Meridian likes least is not a whim of ours. We put it to a vote in spring: [2].

We would rather trade than quarrel. Ask us for anything that our protocols allow.`;

/** Saves `barges-story` and `answer-story`. */
export function chronicle(s: Script): void {
  const drafts = (name: string, wording: Json) =>
    s.send('iva', 'POST /stories', wording, { save: { [name]: 'id', 'story-moment': 'position' } });
  const quotes = (name: string, kind: string, subject: string) =>
    s.send('iva', `POST /stories/{${name}}/draft/quotes`, { kind, subject, position: '{story-moment}' });
  const publishes = (name: string) => s.send('iva', `POST /stories/{${name}}/publication`, { byline: 'Iva Lumin' });

  s.on('2147-09-21T18:00:00Z');
  drafts('barges-story', { title: 'The night of the eleven barges', text: NIGHT });
  quotes('barges-story', 'vote', '{blockade}');
  quotes('barges-story', 'protocol', 'blockade');
  for (const medium of ['{canopy-picture}', '{barges-picture}'])
    s.send('iva', 'POST /stories/{barges-story}/draft/media', { medium });
  publishes('barges-story');

  const title = 'What Meridian did not tell the papers';
  const claim = {
    by: 'Meridian Extraction Syndicate',
    text: 'No request has ever been refused in the estuary. A handful of activists speak for nobody.',
    source: 'The Coast Courier, 20 September',
  };
  drafts('answer-story', { title, text: ANSWER, claim });
  quotes('answer-story', 'total', 'refusals');
  quotes('answer-story', 'vote', '{sovereignty}');
  quotes('answer-story', 'refusal', '{carnival-refusal}');
  publishes('answer-story');

  s.pass(2);
  const source = 'The Coast Courier, 19 September';
  s.send('iva', 'PUT /stories/{answer-story}/draft', { title, text: ANSWER, claim: { ...claim, source } });
  s.send('iva', 'POST /stories/{answer-story}/corrections', {
    note: 'The Courier printed it on the 19th, not the 20th.',
  });
  s.send(undefined, 'GET /stories/{answer-story}', undefined, {
    answer: { byline: 'Iva Lumin', claim: { source } },
    tell: 'Meridian tells the papers that nobody was refused. Iva sets the record beside the claim, for anybody to check.',
  });
}
