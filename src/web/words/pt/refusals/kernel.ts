// The refusals of src/kernel, in European Portuguese.
export const kernel = {
  InvalidQuantity:
    'A quantidade ou a unidade não é válida. Use um número com até 15 algarismos inteiros e 9 decimais e uma unidade conhecida.',
  UnitsDoNotAgree: 'Massa, volume e peças não se podem somar nem comparar entre si. Use unidades do mesmo tipo.',
};
