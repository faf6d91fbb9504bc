import { join } from 'node:path';
import ts from 'typescript';

const hidden = ts.ModifierFlags.NonPublicAccessibilityModifier;
const named = ts.SymbolFlags.Class | ts.SymbolFlags.Interface | ts.SymbolFlags.TypeAlias;

const isPublic = (declaration: ts.Declaration | ts.JSDocSignature | undefined) =>
  declaration === undefined ||
  (!(ts.getCombinedModifierFlags(declaration) & hidden) &&
    !ts.getJSDocTags(declaration).some(({ tagName }) => tagName.text === 'internal'));

/**
 * The types that an entry's exports use, directly or not, but that the entry does not export. With `declaration: true`,
 * TypeScript refuses a user's code whose inferred type has one of them.
 * @param dir has the declarations of the package. Types from elsewhere do not count.
 */
export function unexportedTypes(dir: string, entries: readonly string[]): string[] {
  const fileOf = (entry: string) => join(dir, `${entry}.d.ts`);
  const options = { module: ts.ModuleKind.NodeNext, strict: true, types: ['node'] };
  const program = ts.createProgram(entries.map(fileOf), options);
  const checker = program.getTypeChecker();
  const isOwn = (symbol: ts.Symbol | undefined): symbol is ts.Symbol =>
    symbol?.declarations?.[0]?.getSourceFile().fileName.startsWith(dir) === true;

  function partsOf(type: ts.Type): readonly (ts.Type | undefined)[] {
    if (type.isUnionOrIntersection()) return type.types;
    if (type.flags & ts.TypeFlags.TypeParameter) return [type.getConstraint()];
    const { target, typeArguments = [] } = type as Partial<ts.TypeReference>;
    if (!isOwn(type.getSymbol()) && target !== undefined) {
      return checker.getTypeArguments(type as ts.TypeReference);
    }
    if (!isOwn(type.getSymbol()) && type.isClassOrInterface()) return [];
    if (!(type.flags & ts.TypeFlags.Object)) return [];
    // The members of a generic type are read once, because each may lead to a further instance.
    if (target !== undefined && target !== type) return [target, ...typeArguments];
    const signatures = [...type.getCallSignatures(), ...type.getConstructSignatures()].filter(
      ({ declaration }) => isPublic(declaration),
    );
    const members = [...type.getProperties(), ...signatures.flatMap((one) => one.parameters)];
    return [
      ...members
        .filter((member) => isPublic(member.valueDeclaration))
        .map((member) => checker.getTypeOfSymbol(member)),
      ...signatures.map((one) => one.getReturnType()),
      ...checker.getIndexInfosOfType(type).map((index) => index.type),
    ];
  }

  return entries.flatMap((entry) => {
    const source = program.getSourceFile(fileOf(entry))!;
    const specifiers = checker.getExportsOfModule(checker.getSymbolAtLocation(source)!);
    const exported = specifiers.map((one) => checker.getAliasedSymbol(one));
    const values = specifiers.filter(
      (one) => !one.declarations?.some(ts.isTypeOnlyImportOrExportDeclaration),
    );
    const types = new Set([
      ...exported.map((one) => checker.getDeclaredTypeOfSymbol(one)),
      ...values.map((one) => checker.getTypeOfSymbol(one)),
    ]);
    const missing = new Set<string>();
    for (const type of types) {
      for (const symbol of [type.aliasSymbol, type.getSymbol()].filter(isOwn)) {
        if (symbol.flags & named && !exported.includes(symbol)) missing.add(symbol.name);
      }
      for (const part of [...partsOf(type), ...(type.aliasTypeArguments ?? [])]) {
        if (part !== undefined) types.add(part);
      }
    }
    return [...missing].map((name) => `${entry}: ${name}`);
  });
}
