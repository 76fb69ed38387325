// The refusals of src/case-files, in Portuguese.
export const caseFiles = {
  TooMuchForOneFile:
    'Este histórico é demasiado longo para um dossiê. Um auditor pode verificá-lo a partir de uma cópia de todo o registo.',
  NotAPublicKey: 'Isto não é uma chave pública, ou tem uma gralha. Copie-a inteira, a partir de «biolithic/».',
  NotACaseFile: 'Isto não é um dossiê que esta versão consiga ler. Escolha o ficheiro tal como foi descarregado.',
  CaseFileTooLarge: 'Este ficheiro é maior do que qualquer dossiê. Escolha o ficheiro tal como foi descarregado.',
  CaseFileCut:
    'A assinatura no fim do ficheiro falta ou está danificada. O ficheiro foi cortado, ou guardado de novo por um navegador ou programa de correio. Peça o original.',
  CaseFileOtherKey:
    'O dossiê não foi assinado com esta chave. Confirme que a chave pertence à comunidade de onde vem o dossiê.',
  CaseFileChanged: 'O dossiê foi alterado depois de assinado. Não confie nele e peça o original.',
  CaseFileNotInHistory:
    'O dossiê está assinado, mas as suas entradas não conferem com o histórico assinado. Guarde-o e mostre-o aos auditores da comunidade.',
  CaseFileContradicts:
    'O dossiê está assinado, mas as suas entradas não dão o resultado indicado. Falta uma entrada, ou o resultado está errado. Guarde-o e mostre-o aos auditores da comunidade.',
};
