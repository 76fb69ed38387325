// The refusals of src/stories, in German.
export const stories = {
  NoSuchStory: 'Diese Geschichte wurde nicht gefunden. Prüfen Sie den Link oder suchen Sie in der Liste.',
  TotalsNotPublic:
    'Nach der Satzung sind Summen und Ablehnungen nicht öffentlich. Jedes Mitglied kann vorschlagen, die Regel zu ändern.',
  NothingToQuote:
    'Zu diesem Zeitpunkt gibt es nichts zu zitieren. Eine Abstimmung muss ausgezählt und ein Protokoll in Kraft sein. Wählen Sie „Zitieren“ auf der jeweiligen Seite.',
  StoryFull:
    'Eine Geschichte kann höchstens 40 Zitate und Bilder haben. Entfernen Sie eines oder beginnen Sie eine neue.',
  NoSuchStoryItem: 'Dieses Zitat oder Bild ist nicht mehr im Entwurf. Sie müssen nichts tun.',
  StoryWithoutText: 'Diese Geschichte hat noch keinen Text. Schreiben Sie ihn zuerst.',
  ClaimWithoutQuote:
    'Diese Geschichte antwortet auf eine Behauptung, zitiert aber nichts. Zitieren Sie eine Abstimmung, ein Protokoll, eine Summe oder eine Ablehnung, oder entfernen Sie die Behauptung.',
  StoryAlreadyPublished:
    'Diese Geschichte ist schon veröffentlicht. Um sie zu ändern, veröffentlichen Sie eine Berichtigung.',
  StoryNotPublished:
    'Diese Geschichte ist noch nicht veröffentlicht. Ändern Sie den Entwurf und veröffentlichen Sie ihn.',
  StoryUnchanged: 'Diese Geschichte hat keine unveröffentlichten Änderungen. Bearbeiten Sie sie zuerst.',
  StoryChangedMeanwhile:
    'Der Entwurf wurde inzwischen geändert. Lesen Sie ihn noch einmal, bevor Sie ihn veröffentlichen.',
};
