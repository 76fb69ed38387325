// The refusals of src/kernel, in German.
export const kernel = {
  InvalidQuantity:
    'Menge oder Einheit ist ungültig. Geben Sie eine Zahl mit höchstens 15 Vor- und 9 Nachkommastellen und eine bekannte Einheit an.',
  UnitsDoNotAgree: 'Masse, Volumen und Stückzahl lassen sich nicht verrechnen. Verwenden Sie Einheiten derselben Art.',
};
