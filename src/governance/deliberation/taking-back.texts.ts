// Texts for taking a vote back.
export const takingBack = {
  offer: 'Found a mistake? Until somebody else has voted, you can take the vote back and correct it.',
  form: {
    title: 'Take the vote back',
    fields: {},
    consequence:
      'The vote ends without a result, and your own ballot is dropped. You correct a copy and submit it, and it has to be admitted anew. You can do this only once.',
    submit: 'Take it back and correct it',
  },
  wasTakenBack: 'The vote was taken back to correct the text, before anybody else had voted.',
  seeCorrected: 'See the corrected proposal',
  corrects: 'This corrects a proposal whose vote was taken back.',
  seeEarlier: 'See the earlier text',
};
