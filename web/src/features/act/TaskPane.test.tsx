import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { App } from "antd";
import { renderToStaticMarkup } from "react-dom/server";
import { MemoryRouter } from "react-router";
import { afterAll, expect, it, vi } from "vitest";
import { keys } from "../../api/keys";
import type { CaseDetail, Me, Task } from "../../api/types";
import { MeContext } from "../../app/session";
import { TaskPane } from "./TaskPane";
import { enteredBefore } from "./useEditedForm";

vi.stubGlobal("sessionStorage", { getItem: () => null });
afterAll(() => vi.unstubAllGlobals());

const number = "XW-FZ-2026-001";
const task = {
  brief: { fields: ["community", "entitled", "attending"] },
  id: "t1",
  stage: "admit",
  round: 1,
  my: true,
  state: "open",
  options: [],
  holder: { unit: "0101" },
};
const offer = { action: "answer", answer: "agree", label: "同意", task: "t1", allowed: true, needs: {} };
const form = { community: "0101", entitled: 10, attending: 8 };
const filing = {
  attachments: [],
  form,
  versions: [{ form: { ...form, attending: 5 } }, { form }],
  schema: { properties: { community: { title: "社区" }, entitled: { title: "应到" }, attending: { title: "到会" } } },
  ui: { widgets: { community: "unit:community" } },
};
const stages = [{ name: "admit", basis: {}, anew: true, asks: ["attending"], writes: ["attending"] }];
const base = {
  case: { number },
  procedure: { defined: true, stages },
  filing,
  matter: { line: "", facts: [] },
  tasks: [task],
  actions: [offer],
  notices: [],
  sentence: {},
};
const detailOf = (more: object) => ({ ...base, ...more }) as unknown as CaseDetail;

function pane(more: object, objections?: object, corrections?: object) {
  const client = new QueryClient();
  client.setQueryData(keys.case(number, "corrections"), corrections);
  client.setQueryData(keys.case(number, "objections"), objections);
  return renderToStaticMarkup(
    <QueryClientProvider client={client}>
      <MemoryRouter>
        <App component={false}>
          <MeContext.Provider
            value={{ user: { id: "li" }, posts: [], now: "2026-12-01T09:00:00+08:00" } as unknown as Me}
          >
            <TaskPane detail={detailOf(more)} task="t1" onDone={() => undefined} onClose={() => undefined} />
          </MeContext.Provider>
        </App>
      </MemoryRouter>
    </QueryClientProvider>,
  ).replace(/<[^>]+>|\s/g, "");
}

const notices = [{ objections: "respond", public_page: "/bs" }];
const objection = { no: 1, at: "2026-11-01T09:00:00+08:00", text: "孙三不是业主" };

it("shows the named fields and no code of a unit, and folds the others", () => {
  expect(pane({})).toContain("社区…应到10到会8");
  const text = pane({ tasks: [{ ...task, brief: { fields: ["entitled"] } }] });
  expect(text).toContain("应到10其余已填写的2项");
  expect(text).not.toContain("到会");
});

it("shows the result, the findings and what has changed before the matter", () => {
  const brief = {
    headline: "选举有效",
    tables: [{ columns: [{ title: "当选人", main: true }, { title: "得票" }], rows: [{ cells: ["戚雨", "871"] }] }],
    findings: [
      { level: "ok", message: "暂无申诉" },
      { level: "warn", message: "见面会没有登记。" },
    ],
  };
  const change = { version: 2, at: objection.at, by: "程选", how: "更正", why: "抄错了" };
  const changes = [
    { ...change, values: [{ title: "得票", was: "640", now: "604" }] },
    { ...change, version: 1, seen: true, values: [] },
  ];
  const text = pane({ tasks: [{ ...task, brief, changes }], matter: { line: "听雨社区换届", facts: [] } });
  expect(text).toMatch(
    /选举有效当选人得票戚雨871请留意见面会没有登记。暂无申诉.*得票原640→604.*程选·更正：抄错了此前已修改1次/,
  );
  expect(text).not.toContain("听雨社区换届");
});

it("says what follows only of the chosen answer, and chooses none of a procedure's own", () => {
  const next = { ...offer, next: "下一步：备案。", needs: { form: true } };
  const procedure = { stages };
  expect(pane({ procedure, actions: [next] })).toContain("下一步：备案。");
  const text = pane({ procedure, actions: [next, { ...offer, answer: "abandon" }] });
  expect(text).toMatch(/正在打开申请表.*请先选择办理结果/);
  expect(text).not.toContain("下一步");
});

it("shows the application beside the fields of a stage, and proposes no answer", () => {
  const text = pane({
    actions: [
      { ...offer, needs: { form: true } },
      { ...offer, answer: "object" },
    ],
  });
  expect(text).toMatch(/应到10正在打开申请表.*请先选择办理结果/);
});

it("tells the holder alone why the answers are blocked, with the objections", () => {
  const blocked = { notices, actions: [{ ...offer, allowed: false, why_not: "异议未答复" }] };
  expect(pane(blocked, { may_reply: true, items: [objection] })).toMatch(/异议未答复.*孙三不是业主/);
  expect(pane({ ...blocked, tasks: [{ ...task, my: false }] })).toContain("无需您办理");
});

it("shows an upheld objection to a stage that is done again", () => {
  const again = { notices, tasks: [{ ...task, round: 2 }] };
  expect(pane(again, { items: [{ ...objection, upheld: true }] })).toContain("孙三");
  expect(pane(again, { items: [objection] })).not.toContain("孙三");
});

it("shows how the votes ended, and who said what", () => {
  const children = [{ number: "V1", title: "选举", state: "rejected", closed_at: objection.at, result: "同意3户" }];
  const said = {
    ...task,
    id: "t0",
    opinion: "符合条件。",
    stage: "adopt",
    state: "done",
    closed_at: objection.at,
    holder: { unit_name: "槐荫社区", user_name: "贝筹" },
  };
  expect(pane({ family: { children }, tasks: [said, task] })).toMatch(/同意3户.*贝筹（槐荫社区）/);
});

it("starts a repeated stage from its last values, but not a new period", () => {
  const before = (of: object, more = {}) => enteredBefore(detailOf(more), { ...task, ...of } as unknown as Task);
  expect(before({ round: 2 })).toEqual({ attending: 8 });
  expect(before({ round: 2 }, { filing: { ...filing, form: {} } })).toEqual({ attending: 8 });
  expect(before({ round: 2, set: { period: 2 } })).toEqual({});
  expect(before({ round: 2 }, { procedure: { stages } })).toEqual({});
});

it("says what has become of a task that is not the user's", () => {
  const text = (more: object) => pane({ tasks: [{ ...task, my: false, ...more }], actions: [] });
  expect(text({ state: "done", actor_user: "li", label: "同意" })).toContain("您已办理：同意。");
  expect(text({ state: "done", actor_user: "xu", actor_name: "徐明", label: "受理" })).toContain("徐明已办理：受理。");
  expect(text({ holder: { unit_name: "槐荫社区" } })).toContain("当前由槐荫社区办理");
  expect(text({ id: "t2" })).toContain("未找到该待办");
  expect(pane({ tasks: [], actions: [], abridged: true })).toMatch(/该待办未在列表中显示，可能已结束。.*查看全部/);
});

it("shows a pending correction right above the answers of its confirmer", () => {
  const pending = {
    by: "贝筹",
    at: objection.at,
    reason: "看错了行",
    changes: [{ title: "到会", was: "8", now: "9" }],
  };
  const confirming = { case: { number, correction: { titles: ["到会"] } }, tasks: [{ ...task, stage: "Correction" }] };
  const text = pane(confirming, undefined, { pending });
  expect(text).toMatch(/到会：原为8→现为9原因：看错了行.*更正经确认后生效。办理结果/);
  expect(text).not.toContain("撤回更正");
});

const answered = (seq: number, unit_name: string, more: object) => ({
  ...{ id: `a${seq}`, seq, round: 1, state: "done", closed_at: objection.at, options: [] },
  ...{ stage: `s${seq}`, title: `环节${seq}`, answer: "agree", label: "同意", holder: { unit: unit_name, unit_name } },
  ...more,
});
const heard = [
  answered(1, "东湖街道", { sign: "collect", answer: "object", label: "不同意", opinion: "人手不够" }),
  answered(2, "新华社区", { sign: "collect" }),
  answered(3, "柳岸社区", { sign: "collect", state: "closed", answer: undefined, label: undefined }),
  answered(4, "准入办", { opinion: "已汇总" }),
];

it("puts an objection before all else, also above a form, and tells consent from silence", () => {
  const deciding = { ...task, options: [{ answer: "object", effect: "stop" }], brief: { headline: "结果" } };
  const text = pane({ tasks: [...heard, deciding] });
  expect(text).toMatch(/有1条不同意见东湖街道·环节1：不同意人手不够结果/);
  expect(text).toMatch(/环节21家同意1.*环节31家未答复1/);
  const withForm = { procedure: { stages }, actions: [{ ...offer, needs: { form: true } }] };
  expect(pane({ ...withForm, tasks: [...heard, deciding] })).toMatch(/人手不够.*正在打开申请表/);
});

it("folds what a later decision has settled for whoever carries it out", () => {
  const text = pane({ tasks: [...heard, task] });
  expect(text).toMatch(/各方意见准入办·环节4：同意已汇总另有1条东湖街道/);
  expect(text).not.toContain("不同意见");
});

it("says on the button why no answer can be given", () => {
  const text = pane({ actions: [{ ...offer, allowed: false, why_not: "宋立新正在更正「经费」，会影响这一步。" }] });
  expect(text).toMatch(/暂无法办理：宋立新正在更正「经费」$/);
});

it("shows only the notes on accounts that will stop a coming step", () => {
  const text = pane({ account_notes: [{ text: "重置过密码" }, { text: "计票以前核实", blocks: true }] });
  expect(text).toContain("计票以前核实");
  expect(text).not.toContain("重置过密码");
});

it("names the expected day of a task without a deadline", () => {
  expect(pane({ tasks: [{ ...task, expected: "2020-09-16" }] })).toContain("无期限，预计2020年9月16日（周三）前");
});

it("shows the ended children of a built-in procedure until somebody answers", () => {
  const children = [{ number: "V1", title: "选举", state: "completed", closed_at: objection.at, result: "张三当选" }];
  const builtIn = { procedure: { ...detailOf({}).procedure, defined: false }, family: { children } };
  const later = { ...task, id: "t0", state: "done", closed_at: "2027-06-01T09:00:00+08:00" };
  expect(pane(builtIn)).toContain("张三当选");
  expect(pane({ ...builtIn, tasks: [later, task] })).not.toContain("张三当选");
});

it("shows the reason and no form if the reading cannot be recorded", () => {
  expect(pane({ unrecorded: "操作日志暂时无法写入" })).toBe("操作日志暂时无法写入");
});
