// A stranger's Markdown as elements from a short list. No text of theirs becomes HTML, and nothing is loaded from elsewhere.
import MarkdownIt from "markdown-it";
import type { Token } from "markdown-it";
import { Fragment, h } from "preact";
import type { ComponentChild } from "preact";
import { bodyOf } from "../committee/lib/description.ts";

const parser = new MarkdownIt({ html: false, breaks: true });

/** More would keep a phone busy. */
const LONGEST_TEXT = 100_000;
/** A short text can make many: a table fills up every row that lacks cells. */
const MOST_ELEMENTS = 20_000;

const TAGS: ReadonlySet<string> = new Set(
  "p ul ol li blockquote em strong s thead tbody tr th td".split(" "),
);

/** A link shows its host, so that its words cannot pass it off as another. Links within this page stay text. */
function drawLink(token: Token, address: string, children: readonly ComponentChild[]): ComponentChild {
  const url = URL.canParse(address) ? new URL(address) : null;
  const words = token.type === "image" ? `Image: ${token.content}` : children;
  if (url === null || !/^https?:$/.test(url.protocol)) return words;

  return (
    <a href={url.href} target="_blank" rel="noreferrer nofollow">
      {words} ({url.host})
    </a>
  );
}

function drawPair(open: Token, children: readonly ComponentChild[]): ComponentChild {
  if (open.tag === "a") return drawLink(open, String(open.attrGet("href")), children);
  // A heading would look like one of the page's own sections.
  if (open.type === "heading_open") return h("p", null, h("b", null, children));
  if (open.tag === "table")
    return (
      <div class="table-frame" role="group" aria-label="A table of the proposer" tabIndex={0}>
        <table>{children}</table>
      </div>
    );
  if (open.tag === "ol") return h("ol", { start: Number(open.attrGet("start") ?? 1) }, children);

  return TAGS.has(open.tag) && !open.hidden ? h(open.tag, null, children) : h(Fragment, null, children);
}

function drawSingle(token: Token): ComponentChild {
  switch (token.type) {
    case "inline":
      return drawTokens(token.children ?? []);
    case "image":
      return drawLink(token, String(token.attrGet("src")), []);
    case "softbreak":
    case "hardbreak":
      return <br />;
    case "code_inline":
      return <code>{token.content}</code>;
    case "code_block":
    case "fence":
      return h("pre", null, <code>{token.content}</code>);
    default:
      return token.content;
  }
}

function drawTokens(tokens: readonly Token[]): ComponentChild[] {
  const outer: { readonly open: Token; readonly siblings: ComponentChild[] }[] = [];
  let children: ComponentChild[] = [];

  for (const token of tokens) {
    const parent = token.nesting === -1 ? outer.pop() : undefined;

    if (parent !== undefined) {
      parent.siblings.push(drawPair(parent.open, children));
      children = parent.siblings;
    } else if (token.nesting === 1) {
      outer.push({ open: token, siblings: children });
      children = [];
    } else {
      children.push(drawSingle(token));
    }
  }

  return children;
}

/** The parser leaves out what is nested very deeply, and drawing it would exhaust the stack. */
const DEEPEST = 20;

const countElements = (tokens: readonly Token[]): number =>
  tokens.reduce(
    (count, { nesting, children }) => count + Number(nesting >= 0) + countElements(children ?? []),
    0,
  );

/** Null for a text that is better shown as it was written. */
export function drawMarkdown(text: string): ComponentChild[] | null {
  if (text.length > LONGEST_TEXT) return null;

  const tokens = parser.parse(bodyOf(text), {});
  const isTooDeep = ({ level, children }: Token): boolean =>
    level > DEEPEST || (children?.some(isTooDeep) ?? false);

  return tokens.some(isTooDeep) || countElements(tokens) > MOST_ELEMENTS ? null : drawTokens(tokens);
}
