// Texts for documentaries and annual reports, both on the site and in downloads.
import { message, sentence, type Link } from '#messages';
import { documentariesEvents } from './event.texts.ts';

export const documentaries = {
  title: 'Reports',
  headline: 'Our reports, for anybody to download and check.',
  noTonnageAhead:
    'The report will have no tonnage, because the charter keeps totals to members. A vote can change that.',
  purpose: 'A report collects stories, and the decisions and tonnage of a period.',
  none: 'No report has been published yet.',
  chapterCount: message<{ count: number }>('{count, plural, =1 {1 chapter} other {{count} chapters}}'),
  period: message<{ start: string; end: string }>('{start} to {end}'),
  published: message<{ day: string }>('Published on {day}.'),
  changed: message<{ day: string }>('Last changed on {day}.'),
  download: {
    how: 'Unpack the zip and open index.html. It needs no internet, and works from a USB stick or any web server.',
    signed: 'It is signed, so anybody can find out whether a copy was altered.',
    check: 'How to open and check a copy',
    key: 'See the key that this site signs with',
    button: 'Download the report',
  },
  report: {
    title: 'Decisions and tonnage',
    soFar: message<{ day: string }>('The period is not over. This is how things stood on {day}.'),
    knownOn: message<{ day: string }>('The figures are as the record had them on {day}.'),
    tonnage: 'Tonnage',
    material: 'Material',
    byMaterial: 'By material',
    month: message<{ month: string; count: number }>(
      '<capital>{month}</capital>: {count, plural, =1 {1 vote} other {{count} votes}}',
    ),
    allByWeight: 'Total by weight',
    byDay: 'Each entry counts on the day on which it happened.',
    whenRecorded: 'Each entry counts on the day on which it was recorded.',
    byWeight: 'Stock is as of the end of the period. The totals leave out material that was not weighed.',
    noBalance:
      'The figures do not add up to the stock, because earlier stock and what was found, used, disposed of, lost or stolen are not shown.',
    noTonnage: 'No material was recorded by weight.',
    withheld: 'The community has not made its totals public.',
    outflowsWithheld:
      'Funders often ask for the share diverted from disposal, and the CO₂e avoided. The report has them only if the charter publishes where material went.',
    decisions: 'Decisions',
    noVotes: 'No vote was decided in this period.',
    counts: message<{ counts: string; roll: string }>('{counts}, with {roll} on the roll.'),
    override: 'Vote on overriding a veto:',
    votedAgain: 'There was another vote on it later.',
    status: message<{ status: string }>('Status: {status}.'),
  },
  changes: {
    title: 'Later entries have changed this period',
    kept: 'The report keeps the figures that it was published with.',
    figure: 'Figure',
    published: 'At publication',
    now: message<{ day: string }>('On {day}'),
    replaced: message<{ day: string }>('These figures were replaced on {day}.'),
    seeCurrent: 'See the current report',
    onlyMaterials: 'The totals are the same, but the figures of some materials are not.',
    factorTitle: 'A CO₂e factor for this period has changed',
    none: 'No figure has changed since it was published.',
    seeEntries: 'See the later entries',
    seeDashboard: 'See these days as they are now',
    mark: 'Restated',
    restated: message<{ day: string }>('Restated on {day}.'),
    seeEarlier: 'See the earlier figures',
    gap: sentence<{ difference: string; title: string; report: Link }>(
      'The stock at the start is <b>{difference}</b> than <report>“{title}”</report> gives for its end.',
    ),
    gapByEntries: 'Entries for earlier days were made between the two publications.',
    gapByDays: 'The days between the two periods are in neither report.',
    task: message<{ title: string }>('Later entries have changed the report “{title}”'),
    look: 'See what changed',
    beforehand: message<{ title: string }>(
      'This falls in the period of the published report “{title}”. You can go on. If a figure changes, the report will say so.',
    ),
    beforehandStock: message<{ title: string }>(
      'This is before the period of the published report “{title}”. You can go on. If its stock changes, the report will say so.',
    ),
    beforehandAny: message<{ title: string; when: string }>(
      'What happened {when} is in the published report “{title}”. An entry for those days shows there as a later change.',
    ),
  },
  copy: {
    navigation: 'This report',
    contents: 'Contents',
    start: 'Start reading',
    next: message<{ title: string }>('Next: {title}'),
    online: 'See the current version online',
    chapterWithdrawn: message<{ day: string }>('One of its stories was withdrawn on {day}.'),
    check: 'How to check this copy',
    run: 'Then run this command on the zip, or on the folder that you unpacked:',
    recall:
      'People who are shown or heard here can withdraw their consent. Before you pass this copy on, please download a new one.',
  },
  proven: {
    files: 'Every page, picture and recording is as the community signed it. No file was changed, removed or added.',
    entries: 'The stories, the results of the votes and the enacted protocols are entries in the signed history.',
    rules: 'Each yes/no result follows from its counts and its rule.',
    figures: 'Totals and refusals. They rest on entries that only members may see.',
    counts: 'That the ballots were counted correctly. Members can check that with the vote’s case file.',
    complete: 'That the pages show these entries faithfully, and that no decision was left out.',
    titles: 'The titles of the votes, and what became of them later.',
    truth: 'Whether what the authors wrote is true, and whether the weights were right.',
    later: 'Later corrections and withdrawals.',
  },
  fields: {
    title: { label: 'Title', hint: 'For example: Our first year' },
    introduction: { label: 'Introduction' },
    stories: { label: 'Stories', hint: 'Tick the stories to include. The lowest number comes first.' },
    from: {
      label: 'Include decisions and tonnage from',
      hint: 'For an annual report, give the first and the last day of the year.',
    },
    to: { label: 'Last day of the period' },
  },
  placeOf: message<{ story: string }>('Position of “{story}”'),
  publish: {
    title: 'Make a report',
    consequence: 'Anybody can then read and download it. You can change it later, but copies cannot be recalled.',
    submit: 'Publish the report',
  },
  change: {
    title: 'Change the report',
    consequence:
      'Copies that were already downloaded stay as they are. The figures change only if you change the period, and the report is then marked as restated.',
    submit: 'Save the changes',
  },
  restate: {
    title: 'Restate the report',
    fields: {},
    consequence:
      'The report and its download get today’s figures. It is marked as restated, and anybody can still read the earlier figures.',
    submit: 'Restate it',
  },
  withdraw: {
    title: 'Withdraw the report',
    fields: {},
    consequence: 'Nobody can read or download it here any more. Its stories stay, and copies cannot be recalled.',
    submit: 'Withdraw it',
  },
  ...documentariesEvents,
};
