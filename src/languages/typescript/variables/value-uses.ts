import type { AnyNode } from 'acorn';

/** What the code around an expression does with its value. A string is the name of the constant that gets it. */
export type Use = (typeof USE)[keyof typeof USE] | string;
export const USE = { other: 0, dropped: 1, tested: 2 } as const;

/**
 * What a node does with the values of its parts. It leaves out the parts that V8 quotes in its errors, such as the function of
 * a call, because a probe around them would show in the message.
 *
 * @param own the use of the node's own value.
 */
export function usesOfParts(node: AnyNode, own: Use | undefined): [AnyNode, Use][] {
  const all = (use: Use | undefined, ...parts: (AnyNode | null | undefined)[]): [AnyNode, Use][] =>
    parts.flatMap((part) => (part && use !== undefined ? [[part, use]] : []));
  switch (node.type) {
    case 'ExpressionStatement':
      return all(USE.dropped, node.expression);
    case 'IfStatement':
    case 'WhileStatement':
    case 'DoWhileStatement':
    case 'ForStatement':
      return all(USE.tested, node.test);
    case 'SwitchStatement':
      return all(USE.tested, node.discriminant);
    case 'UnaryExpression':
      return all(
        node.operator === '!' ? USE.tested : node.operator === 'void' ? USE.dropped : undefined,
        node.argument,
      );
    case 'BinaryExpression': {
      // The bundler writes `undefined` as `void 0`.
      const isComparison = /^[=!]==?$/.test(node.operator) && /^(Literal|UnaryExpression)$/.test(node.right.type);
      return all(isComparison ? USE.tested : undefined, node.left);
    }
    case 'LogicalExpression':
      return own === undefined
        ? []
        : [...all(node.operator === '&&' ? USE.tested : own, node.left), ...all(own, node.right)];
    case 'ConditionalExpression':
      return [...all(USE.tested, node.test), ...all(own, node.consequent, node.alternate)];
    case 'VariableDeclarator':
      if (node.id.type !== 'Identifier') return [];
      // After `const saved = isDirty ? save() : undefined`, a test of `saved` makes sense.
      return all(node.init?.type === 'CallExpression' ? node.id.name : USE.other, node.init);
    case 'AssignmentExpression':
      return all(node.left.type.endsWith('Pattern') ? undefined : USE.other, node.right);
    case 'Property':
      return all(USE.other, node.value);
    case 'CallExpression':
      return all(USE.other, ...node.arguments);
    default:
      return [];
  }
}
