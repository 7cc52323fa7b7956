import { render } from "preact";
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { Account, ConnectionNotice, WalletChoice } from "./account.tsx";
import { isOutdated, useNode, useTitle } from "./feeds.ts";
import type { Feed } from "./feeds.ts";
import { span, utc } from "./format.ts";
import { loadOnVisit } from "./load-on-visit.tsx";
import { AttemptNotice } from "./sending.tsx";
import { AlertsPage, TripwireAlerts, Tripwires } from "./tripwires.tsx";
import { OneVote } from "./vote.tsx";
import { Votes } from "./votes.tsx";

const PAGES = [
  ["", "Votes"],
  ["markets", "Markets"],
  ["loan", "My loan"],
  ["record", "Record"],
] as const;

/** They belong to the tab Votes. */
const MEMBER_PAGES = new Map([
  ["propose", "New proposal"],
  ["account", "My votes"],
]);

const ABOUT =
  "Breakwater warns of risky DAO votes and of loans in danger. Independent nodes score the risk, and contracts act on their scores.";
const REVIEW =
  "Breakwater reads what a DAO's proposals really do. This review is by its rules alone: no committee has signed it.";

const SEATLESS =
  "Breakwater warns of loans in danger. This node reads the chain by itself: it has no seat on a committee, and scores nothing.";

type Pages = readonly (readonly [path: string, name: string])[];

/** A review has no committee, a run only the loans that it has recorded, and a node without a seat no scores. */
function listPages({ state, player }: Feed): Pages {
  if (state?.seatless !== undefined)
    return [
      ...(state.seatless.hasVotes === true ? [PAGES[0]] : []),
      ...(state.seatless.hasLoans ? [["loan", "My loan"] as const] : []),
      ...(state.seatless.hasPools === true ? [PAGES[1]] : []),
      ...(state.tripwires === undefined ? [] : [["alerts", "Alerts"] as const]),
    ];
  if (state?.committee.members === 0) return [];
  // A committee without markets scores only proposals.
  if (player === null && state?.markets.length === 0) return [PAGES[0]];

  return PAGES.filter(([path]) => path !== "loan" || player?.run.loans.length !== 0);
}

const pathOf = (): string[] => location.hash.replace(/^#?\/?/, "").split("/");

function usePath(): string[] {
  const [path, setPath] = useState(pathOf());
  useEffect(() => {
    const follow = () => {
      setPath(pathOf());
      scrollTo(0, 0);
    };
    addEventListener("hashchange", follow);
    return () => {
      removeEventListener("hashchange", follow);
    };
  }, []);
  return path;
}

function Page(feed: Feed) {
  const [page = "", id = ""] = usePath();
  const { player } = feed;
  const isCrisis = player?.run.hours.some((one) => (one.guarded ?? one.incident) !== undefined) === true;
  const isSeatless = feed.state?.seatless !== undefined;
  const hasVotes = !isSeatless || feed.state.seatless.hasVotes === true;
  const about = !hasVotes ? SEATLESS : feed.state?.committee.members === 0 ? REVIEW : ABOUT;
  const pages = listPages(feed);
  const home = isSeatless ? (pages[0]?.[0] ?? "alerts") : "";
  const memberPage = feed.state?.canPropose === true ? MEMBER_PAGES.get(page) : undefined;
  const isBelowVotes = (page === "vote" && hasVotes) || memberPage !== undefined;
  const shownPage = isBelowVotes || pages.some(([path]) => path === page) ? page : home;
  const place = isBelowVotes ? "" : shownPage;
  // A loan's view tells what concerns the loan itself, so general alerts leave the first screen to it.
  const isLoanFirst = shownPage === "loan" && player === null && feed.state !== null;
  // The verdict of Markets sums up the alerts, whose details follow it.
  const isOverview = shownPage === "markets" && id === "";
  const alerts = (
    <TripwireAlerts
      tripwires={feed.state?.tripwires}
      canPropose={feed.state?.canPropose === true}
      isBrief={(place === "" || place === "record") && player === null}
    />
  );

  const vote = shownPage === "vote" ? feed.state?.votes.find(({ marketId }) => marketId === id) : undefined;
  const tabName = place === "" && isCrisis ? "Replay" : pages.find(([path]) => path === place)?.[1];
  useTitle(shownPage === "markets" ? null : vote?.title || (memberPage ?? tabName ?? "Votes"));

  const content = (
    <Content {...feed} page={shownPage} id={shownPage === page ? id : ""} isCrisis={isCrisis} />
  );
  return (
    <>
      <a class="skip" href="#main" onClick={skip}>
        To the content
      </a>
      <header>
        <a class="brand" href="#/" aria-label="Breakwater">
          <img src="/icon.svg" alt="" width={28} height={28} />
          <span>Breakwater</span>
        </a>
        <nav aria-label="Pages">
          {pages.map(([path, name]) => (
            <a key={path} href={`#/${path}`} aria-current={path === place ? "page" : undefined}>
              {path === "" && isCrisis ? "Replay" : name}
            </a>
          ))}
        </nav>
      </header>
      {player !== null && <PlayerBar {...player} />}
      <main id="main" tabIndex={-1}>
        <AttemptNotice />
        <ConnectionNotice />
        {player === null && <WalletChoice />}
        {isLoanFirst && content}
        <Trouble {...feed} isQuorumShown={isOverview} />
        {player?.run.head != null && (
          <p class="small soft">
            {player.run.isOver
              ? "A recording of a simulation, unchecked"
              : "A simulation on this machine, unchecked"}
            : it holds no signatures.
          </p>
        )}
        {!isOverview && alerts}
        {!isLoanFirst && content}
        {isOverview && alerts}
        {isOverview && <Tripwires tripwires={feed.state?.tripwires} />}
      </main>
      <footer class="soft">
        {player === null && <Account />}
        <p>{about}</p>
      </footer>
    </>
  );
}

/** The address after # names a page here, so that a link to a place in it has to be followed by hand. */
function skip(event: Event): void {
  event.preventDefault();
  document.getElementById("main")?.focus();
}

interface ContentProps extends Feed {
  readonly page: string;
  readonly id: string;
  readonly isCrisis: boolean;
}

function Content({ page, id, isCrisis, state, ...feed }: ContentProps) {
  if (state === null) return <Waiting {...feed} />;
  const shown = { ...feed, state };
  switch (page) {
    case "vote":
      return <OneVote {...shown} id={id} />;
    case "propose":
      return <Propose {...shown} id={id} />;
    case "account":
      return <MyVotes {...shown} />;
    case "markets":
      return <Markets {...shown} id={id} />;
    case "loan":
      return <MyLoan {...shown} id={id} />;
    case "alerts":
      return <AlertsPage tripwires={state.tripwires} />;
    case "record":
      return <TrackRecord {...shown} />;
    default:
      if (feed.player?.run.hours[0]?.incident !== undefined) return <Incident {...feed.player} />;
      return isCrisis ? <Story {...shown} /> : <Votes {...shown} />;
  }
}

const Markets = loadOnVisit(async () => (await import("./markets/screen.tsx")).Markets);
const MyLoan = loadOnVisit(async () => (await import("./loan/screen.tsx")).LoanScreen);
const Propose = loadOnVisit(async () => (await import("./propose/screen.tsx")).ProposeScreen);
const MyVotes = loadOnVisit(async () => (await import("./account-page.tsx")).AccountPage);
const PlayerBar = loadOnVisit(async () => (await import("./replay.tsx")).PlayerBar);
const Incident = loadOnVisit(async () => (await import("./incident-run.tsx")).Incident);
const Story = loadOnVisit(async () => (await import("./replay.tsx")).Story);
const TrackRecord = loadOnVisit(async () => (await import("./record.tsx")).TrackRecord);

function Waiting({ trouble, player }: Pick<Feed, "trouble" | "player">) {
  if (trouble !== null) return null;
  const { head, step } = player?.run ?? {};
  const [title, story] =
    head === null
      ? ["The run is being prepared", "The first time, its contracts are compiled: a minute or two."]
      : [head?.title ?? "Reading votes...", head?.story];
  return (
    <section aria-live="polite">
      <h1>{title}</h1>
      {story !== undefined && <p>{story}</p>}
      {head != null && step != null && <p class="soft">{step}</p>}
    </section>
  );
}

const Alert = ({ children }: { readonly children: ComponentChildren }) => (
  <p class="trouble" role="alert">
    {children}
  </p>
);

/** What keeps the page from being news. */
function Trouble({ isQuorumShown, ...feed }: Feed & { readonly isQuorumShown: boolean }) {
  const { state, now, trouble, retry } = feed;
  if (trouble !== null)
    return (
      <Alert>
        {trouble} {state !== null && `What you see is from ${utc(state.block.time)}. `}
        <button type="button" onClick={retry}>
          Try again
        </button>
      </Alert>
    );
  if (state === null) return null;
  const { round, needed } = state.committee;
  if (round?.outcome === "no-quorum" && !isQuorumShown)
    return (
      <Alert>
        Only {round.members.length} of {needed} needed nodes answered. Until more do, limits on loans can only
        tighten, and a proposal that is not scored needs more votes.
      </Alert>
    );
  if (!isOutdated({ ...feed, state })) return null;
  return (
    <Alert>
      This is {span(now - state.block.time)} old: the node has seen no newer block. It says nothing about now.
    </Alert>
  );
}

const NodePage = () => <Page {...useNode()} />;
const RunPage = loadOnVisit(async () => {
  const { useRun } = await import("./run-feed.ts");

  return () => <Page {...useRun()} />;
});

const root = document.getElementById("app");
if (root !== null)
  render(document.documentElement.dataset["shows"] === "run" ? <RunPage /> : <NodePage />, root);
