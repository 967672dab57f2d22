import { expect, test } from 'vitest';
import { inBoth } from './node-realm.ts';

// Expressions, evaluated in Node and in a simulated node.
const EXPRESSIONS = [
  `new DOMException('m','AbortError').toString()`,
  `(e=>[e.name,e.message,e.cause])(new DOMException('m',{name:'X',cause:1}))`,
  `(e=>[e.name,e.message,'cause' in e,e.stack.split('\\n')[0]])(new DOMException('m'))`,
  `DOMException('x')`,
  `(()=>{const t=new EventTarget,r=[];t.addEventListener('a',e=>r.push(e.type,e.target===t),{once:true});t.dispatchEvent(new Event('a'));t.dispatchEvent(new Event('a'));return r})()`,
  `(()=>{const t=new EventTarget,r=[];const f=()=>r.push(1);t.addEventListener('a',f);t.addEventListener('a',f);t.addEventListener('a',{handleEvent(){r.push(this!==t)}});t.dispatchEvent(new Event('a'));t.removeEventListener('a',f);t.dispatchEvent(new Event('a'));return r})()`,
  `(()=>{const t=new EventTarget,r=[];t.addEventListener('a',function(e){r.push(this===t,e.type)});t.dispatchEvent(new Event('a'));return r})()`,
  `(()=>{class T extends EventTarget{constructor(){super();this.z=1}};const t=new T;let n=0;t.addEventListener('q',()=>n++);t.dispatchEvent(new (class extends Event{constructor(){super('q')}})());return n})()`,
  `EventTarget()`,
  `(()=>{const c=new AbortController();const r=[];c.signal.addEventListener('abort',e=>r.push(e.type,e.target===c.signal));c.signal.onabort=function(){r.push('on',this===c.signal)};c.abort();c.abort('again');return [r,c.signal.aborted,c.signal.reason.name,c.signal.reason.message,c.signal.reason instanceof DOMException,c.signal.reason instanceof Error]})()`,
  `(()=>{const c=new AbortController();c.abort('why');try{c.signal.throwIfAborted()}catch(e){return e}})()`,
  `AbortSignal.abort().reason.message`,
  `AbortSignal.abort(5).reason`,
  `AbortSignal.abort(null).reason`,
  `new AbortController().signal.reason`,
  `AbortSignal.any([AbortSignal.abort(1),AbortSignal.abort(2)]).reason`,
  `(()=>{const t=new EventTarget,c=new AbortController();let n=0;t.addEventListener('a',()=>n++,{signal:c.signal});t.dispatchEvent(new Event('a'));c.abort();t.dispatchEvent(new Event('a'));return n})()`,
  `(()=>{const t=new EventTarget;let n=0;t.addEventListener('a',()=>n++,{signal:AbortSignal.abort()});t.dispatchEvent(new Event('a'));return n})()`,
  `(()=>{const t=new EventTarget,r=[];t.addEventListener('a',()=>{r.push(1);t.removeEventListener('a',g);t.addEventListener('a',()=>r.push(3))});const g=()=>r.push(2);t.addEventListener('a',g);t.dispatchEvent(new Event('a'));return r})()`,
  `new CustomEvent('a',{detail:{x:1}}).detail`,
  `new CustomEvent('a').detail`,
  `['IndexSizeError','AbortError','TimeoutError','DataCloneError','Error','X'].map(n=>new DOMException('m',n).code)`,
  `[true,false].map(cancelable=>{const t=new EventTarget,e=new CustomEvent('a',{cancelable});t.addEventListener('a',e=>e.preventDefault());return [t.dispatchEvent(e),e.cancelable,e.defaultPrevented]})`,
];

test.each(EXPRESSIONS)('events, signals and DOMException behave as in Node: %s', (expression) => {
  const { node, simulated } = inBoth(expression);
  expect(simulated).toBe(node);
});
