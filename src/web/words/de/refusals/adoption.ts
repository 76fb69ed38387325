// The refusals of src/adoption, in German.
export const adoption = {
  NotAProtocolAddress:
    'Das ist nicht die Adresse eines Protokolls. Öffnen Sie das Protokoll auf der Website der anderen Gemeinschaft und kopieren Sie die Adresse der Seite.',
  NotAProtocolFile:
    'Das ist keine Protokolldatei, oder sie ist unvollständig. Laden Sie die Datei erneut von der Seite des Protokolls herunter und wählen Sie sie unverändert aus.',
  ProtocolNotUnderstood:
    'Dieses Protokoll stammt aus einer neueren Version von Biolithic, oder seine Datei wurde bearbeitet. Bitten Sie die Betreiber dieses Dienstes um ein Update, oder schreiben Sie das Protokoll als neuen Antrag.',
  MatchMissing: 'Manche Materialien oder Parteien sind nicht zugeordnet. Ordnen Sie alle zu, oder lassen Sie sie weg.',
  PartyMatchedTwice:
    'Eine unserer Parteien steht an der Stelle von zwei dortigen. Wählen Sie für eine davon eine andere Partei, oder lassen Sie sie weg.',
  NothingLeftToAdopt:
    'Mit dieser Auswahl würde keine Klausel für irgendetwas gelten. Ordnen Sie die Materialien und Parteien mindestens einer Klausel unseren zu.',
};
