package flow

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

func warnsOfPersonalData(d *Definition) bool {
	warnings := Warnings(d.Expand(), func(procedure.Seat) (int, int) { return 1, 0 })
	return slices.ContainsFunc(warnings, func(w Flaw) bool { return w.Code == "private.open" })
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
			d := Template("simple")
			d.Form = append(d.Form, Field{Name: "added", Title: title, Type: procedure.FieldText})
			require.Equal(t, want, warnsOfPersonalData(d), title)
		}
	}
}

func TestOpenPersonalData_Readers(t *testing.T) {
	t.Parallel()
	d := Template("simple")
	d.Form = append(d.Form, Field{Name: "told", Title: "已核对身份证", Type: procedure.FieldYes})
	require.False(t, warnsOfPersonalData(d), "a tick holds no number")
	column := Field{Name: "account", Title: "卡号", Type: procedure.FieldText}
	d.Form = append(d.Form, Field{Name: "people", Title: "名单", Type: procedure.FieldRows, Columns: []Field{column}})
	require.True(t, warnsOfPersonalData(d))
	d.Confined = true
	require.False(t, warnsOfPersonalData(d), "only those who handle the case see it")
	Insert(d, "done", Line{Name: "shown", Show: &Notice{Title: "公告", Text: "{people}"}})
	require.True(t, warnsOfPersonalData(d))
}

func TestOpenPersonalData_NoTemplateHasAny(t *testing.T) {
	t.Parallel()
	for _, name := range Templates() {
		require.False(t, warnsOfPersonalData(Template(name)), name)
	}
}
