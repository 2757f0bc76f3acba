// Prints the built package's public API, one fact a line. A new name, option or optional parameter only adds lines.
import ts from "typescript";

import * as values from "../dist/index.js";

const entry = "dist/index.d.ts";
const program = ts.createProgram([entry], { module: ts.ModuleKind.NodeNext, noLib: true, types: [] });
const checker = program.getTypeChecker();

function text(node) {
  return node.getText().replace(/\s+/g, " ");
}

function describeFunction(name, declaration) {
  const required = declaration.parameters.filter((parameter) => !parameter.questionToken).length;
  console.log(`${name}(${required} required)${declaration.type ? `: ${text(declaration.type)}` : ""}`);
  declaration.parameters.forEach((parameter, index) => describeType(`${name} parameter ${index}`, parameter.type));
}

function describeType(name, type) {
  if (ts.isUnionTypeNode(type)) {
    type.types.forEach((choice) => describeType(name, choice));
  } else if (ts.isTypeLiteralNode(type)) {
    describeMembers(name, type);
  } else {
    console.log(`${name} accepts ${text(type)}`);
  }
}

function describeMembers(name, declaration) {
  declaration.heritageClauses?.forEach((clause) => console.log(`${name} ${text(clause)}`));
  if (declaration.members.length > 0 && declaration.members.every((member) => member.questionToken)) {
    console.log(`${name} has no required member`);
  }
  for (const member of declaration.members) {
    if (ts.isConstructorDeclaration(member)) {
      describeFunction(`new ${name}`, member);
    } else if (ts.isMethodDeclaration(member)) {
      describeFunction(`${name}.${text(member.name)}`, member);
    } else if (member.type) {
      console.log(`${name}.${text(member.name)}${member.questionToken ? "?" : ""}: ${text(member.type)}`);
    }
  }
}

for (const name of Object.keys(values)) {
  console.log(`${name} is a value`);
}
for (const symbol of checker.getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(entry)))) {
  for (const declaration of checker.getAliasedSymbol(symbol).declarations) {
    if (ts.isFunctionDeclaration(declaration)) {
      describeFunction(symbol.name, declaration);
    } else if (ts.isTypeAliasDeclaration(declaration)) {
      describeType(symbol.name, declaration.type);
    } else {
      describeMembers(symbol.name, declaration);
    }
  }
}
