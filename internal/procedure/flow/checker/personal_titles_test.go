package checker

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/library"
)

func warnsOfPersonalData(d *flow.Definition) bool {
	warnings := Warnings(d.Expand(), func(procedure.Seat) (int, int) { return 1, 0 })
	return slices.ContainsFunc(warnings, func(w flow.Flaw) bool { return w.Code == "private.open" })
}

func TestOpenPersonalData_Titles(t *testing.T) {
	t.Parallel()
	for want, titles := range map[bool]string{
		true: "身份证号码 身份证 公民身份号码 证件号码（必填） 银行账户 开户行及帐号 社保卡号 联系电话 手机号 联系方式 举报人电话 " +
			"社区居民的电话 电话和住址 病情 病情简介 所患疾病 患何种病 诊断结果 健康状况 残疾等级",
		false: "办公电话 咨询电话 监督举报电话 单位联系电话 居民委员会电话 值班人员电话 电话（办公） 电话回访情况 手机型号 " +
			"对公账户 收款单位账号 付款账户 账户名称 证件类型 病假事由 病虫害情况 疾病预防措施 故障诊断 事由（不写病情）",
	} {
		for title := range strings.FieldsSeq(titles) {
			d := library.Template("simple")
			d.Form = append(d.Form, flow.Field{Name: "added", Title: title, Type: procedure.FieldText})
			require.Equal(t, want, warnsOfPersonalData(d), title)
		}
	}
}

func TestOpenPersonalData_Readers(t *testing.T) {
	t.Parallel()
	d := library.Template("simple")
	d.Form = append(d.Form, flow.Field{Name: "told", Title: "已核对身份证", Type: procedure.FieldYes})
	require.False(t, warnsOfPersonalData(d), "a tick holds no number")
	column := flow.Field{Name: "account", Title: "卡号", Type: procedure.FieldText}
	d.Form = append(
		d.Form,
		flow.Field{Name: "people", Title: "名单", Type: procedure.FieldRows, Columns: []flow.Field{column}},
	)
	require.True(t, warnsOfPersonalData(d))
	d.Confined = true
	require.False(t, warnsOfPersonalData(d), "only those who handle the case see it")
	flowtest.Insert(d, "done", flow.Line{Name: "shown", Show: &flow.Notice{Title: "公告", Text: "{people}"}})
	require.True(t, warnsOfPersonalData(d))
}

func TestOpenPersonalData_NoTemplateHasAny(t *testing.T) {
	t.Parallel()
	for _, name := range library.Templates() {
		require.False(t, warnsOfPersonalData(library.Template(name)), name)
	}
}
