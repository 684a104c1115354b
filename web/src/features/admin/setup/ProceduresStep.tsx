import { useMutation, useQueryClient } from "@tanstack/react-query";
import { Alert, App, Button, Checkbox } from "antd";
import { useState } from "react";
import { Link } from "react-router";
import { api, data, once } from "../../../api/client";
import { errorMessage } from "../../../api/errors";
import type { Person } from "../../../api/types";
import { useToday } from "../../../app/now";
import { Fold } from "../../../components/Fold";
import { HandbookLink } from "../../../components/HandbookLink";
import { useFilters } from "../../../components/useFilters";
import { type Setup, usePostTypes } from "../postTypes";
import { type StepProps, useChangeSetup } from "./api";
import { Items, itemsOf } from "./Items";
import { VacancyRows } from "./VacancyRows";
import { proposalsOf, type Seat, vacanciesOf } from "./vacancies";

/**
 * The setup step in which a district chooses its procedures and fills the posts that they need. The choice is saved at
 * once, and the appointments are made together.
 */
export function ProceduresStep({ setup, onNext }: StepProps) {
  const [, set] = useFilters();
  const change = useChangeSetup(setup);
  const saved = setup.groups.filter((group) => group.in_use).map((group) => group.key);
  const inUse = (change.isPending && change.variables.in_use) || saved;
  const staffed = setup.steps[0]?.done;
  const builtIn = usePostTypes().data?.built_in ?? [];
  const [picked, setPicked] = useState<Record<string, Person | undefined>>({});
  const chosen = { ...proposalsOf(setup), ...picked };
  const vacancies = staffed ? vacanciesOf(setup, builtIn, chosen) : [];
  const appointments = vacancies
    .flatMap((vacancy) => vacancy.seats)
    .flatMap((seat) => {
      const person = chosen[seat.key];
      return person ? [{ seat, person }] : [];
    });
  const appoint = useAppoint();

  // Saving may complete the step, which stays open all the same.
  const stayOpen = () => set({ step: "procedures" });
  const finish = () => {
    stayOpen();
    // The callbacks of mutate would be dropped if the step closed before the address has changed.
    appoint
      .mutateAsync(appointments)
      .then(() => change.mutateAsync({ in_use: inUse }))
      .then(onNext, () => {}); // the error is shown below
  };
  const error = appoint.error ?? change.error;
  return (
    <>
      <Checkbox.Group
        className="setup-groups"
        value={inUse}
        onChange={(keys) => {
          stayOpen();
          change.mutate({ in_use: keys });
        }}
      >
        {setup.groups.map(({ key, title, summary }) => (
          <Checkbox key={key} value={key}>
            <strong>{title}</strong>
            <span className="muted">{summary}</span>
          </Checkbox>
        ))}
      </Checkbox.Group>
      {vacancies.length > 0 && (
        <div>
          <h3>尚需任命 {vacancies.length} 种岗位</h3>
          {vacancies.map((vacancy) => (
            <VacancyRows
              key={vacancy.seats[0]?.role}
              district={setup.districts.find((d) => d.code === setup.district)}
              vacancy={vacancy}
              chosen={chosen}
              onChoose={(seat, person) => setPicked({ ...picked, [seat.key]: person })}
            />
          ))}
        </div>
      )}
      {staffed && setup.vacant_officers.length > 0 && (
        <p className="muted">
          运行监控、审计岗位空缺不影响办理，但管理员的操作将无人复核。请另选两人担任；全部任命后，重要变更须经
          <HandbookLink page="accounts#三员分立和任免复核">他人复核</HandbookLink>，且不可恢复为单人操作。
        </p>
      )}
      <Misplaced posts={setup.misplaced} />
      <Items items={itemsOf(setup, "leftover")} />
      {error && <Alert type="warning" showIcon title={errorMessage(error)} />}
      <div className="row">
        <Button type="primary" loading={appoint.isPending} onClick={finish}>
          {appointments.length > 0 ? `任命 ${appointments.length} 人并继续` : "继续"}
        </Button>
        {vacancies.length > 0 && (
          <span className="muted">
            空缺岗位可稍后补任。空缺期间，相关办件暂停流转；但听取意见和会审环节期满后自动流转。人员表以外的人员，请在
            <Link to="/admin/users">账号与岗位</Link>中新建账号并安排任职
          </span>
        )}
      </div>
      <p className="muted">人员表中的街道财务、会计、出纳人员可查看本街道的采购项目；未设出纳时，由社区办登记支付。</p>
    </>
  );
}

/** Appoints people from today, one after the other, and stops at the first refusal. */
function useAppoint() {
  const client = useQueryClient();
  const { message } = App.useApp();
  const from = useToday();
  const custom = usePostTypes().data?.custom ?? [];
  return useMutation({
    mutationFn: async (appointments: { seat: Seat; person: Person }[]) => {
      for (const { seat, person } of appointments) {
        const own = custom.find((c) => c.role === seat.role);
        const unit = seat.unit?.code ?? person.posts[0]?.unit ?? "";
        const body = { user: person.user, unit, from, ...(own ? { custom: own.id } : { role: seat.role }) };
        const post = await data(api.POST("/api/v1/posts", { params: { header: once() }, body }));
        if (post.waits) {
          message.info(`${person.name}任${post.role_name}的申请已提交，经运行监控或审计人员复核后生效。`);
        }
      }
    },
    onError: () => client.invalidateQueries(), // those before the refusal have been appointed
  });
}

function Misplaced({ posts }: { posts: Setup["misplaced"] }) {
  if (posts.length === 0) {
    return null;
  }
  return (
    <Fold title="任职单位有误的岗位" summary={`${posts.length} 个，无法收到待办`}>
      {posts.map(({ post, why }) => (
        <p key={post.id}>
          {why}。<Link to={`/admin/users?text=${post.user}&user=${post.user}`}>调整 {post.user} 的任职</Link>
        </p>
      ))}
    </Fold>
  );
}
