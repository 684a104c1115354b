package personal_test

import (
	"crypto/sha256"
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/personal"
	"gongzhi/test/personaltest"
)

var update = flag.Bool("update", false, "write the register into the handbook")

// mark is the heading below which the page of the handbook is written by this test.
const mark = "\n## 登记表\n"

// TestHandbook: what an office hands to an assessor is what the program keeps.
func TestHandbook(t *testing.T) {
	t.Parallel()
	const file = "../../docs/handbook/personal.md"
	r := personaltest.ReadRegister(t, "register.json")
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	written, _, found := strings.Cut(string(text), mark)
	require.True(t, found, "the page has no heading 登记表")
	want := written + mark + page(r)
	if *update {
		require.NoError(t, os.WriteFile(file, []byte(want), 0o600))
		return
	}
	require.Equal(t, want, string(text), "the register has changed: go test ./internal/personal -update")
}

// page is the register as the handbook prints it.
func page(r personaltest.Register) string {
	var b strings.Builder
	for _, s := range r.Sets {
		fmt.Fprintf(&b, "\n### %s\n\n| | |\n| --- | --- |\n", s.Name)
		for _, line := range [][2]string{
			{"信息主体", s.Whose},
			{"信息内容", s.What},
			{"用途", s.Purpose},
			{"查看范围", s.Readers},
			{"保存期限", s.Kept},
			{"保护措施", s.Protected},
		} {
			fmt.Fprintf(&b, "| %s | %s |\n", line[0], line[1])
		}
	}

	b.WriteString("\n## 告知\n\n系统在居民投票和报事前、供应商注册前、工作人员登录前显示以下告知，并列出将要公示的填写项。本人所见的版本号随表决票、办件或账号保存，因此各版原文均予保留。\n")
	for _, a := range []struct {
		of   personal.Audience
		name string
	}{
		{personal.Resident, "居民"},
		{personal.Reporter, "报事的居民"},
		{personal.Complainer, "投诉的居民"},
		{personal.Applicant, "申请其他事项的居民"},
		{personal.Objector, "公示异议人"},
		{personal.Supplier, "供应商"},
		{personal.Official, "工作人员"},
	} {
		for version := personal.CurrentNotice(a.of).Version; version > 0; version-- {
			fmt.Fprintf(&b, "\n**%s，第 %d 版：** %s\n", a.name, version, personal.NoticeVersion(a.of, version).Text)
		}
	}

	return b.String()
}

// TestNoticesStay: what somebody has read stays as it was. Whoever has more to say adds a version.
func TestNoticesStay(t *testing.T) {
	t.Parallel()
	for a, want := range map[personal.Audience][]string{
		personal.Resident: {"0406e09d2ce70d83"},
		personal.Supplier: {"0049898ecf02dee3"},
		personal.Official: {"6d220e034fd070a9"},
	} {
		require.GreaterOrEqual(t, personal.CurrentNotice(a).Version, len(want))
		for i, digest := range want {
			n := personal.NoticeVersion(a, i+1)
			require.Equal(t, i+1, n.Version)
			require.Equal(t, digest, fmt.Sprintf("%x", sha256.Sum256([]byte(n.Text)))[:16], "%s %d", a, i+1)
		}
		require.Zero(t, personal.NoticeVersion(a, personal.CurrentNotice(a).Version+1), "nobody was shown it")
		require.Zero(t, personal.NoticeVersion(a, 0))
	}
}

// TestComplete: an entry says everything that an assessor asks.
func TestComplete(t *testing.T) {
	t.Parallel()
	r := personaltest.ReadRegister(t, "register.json")
	require.NotEmpty(t, r.Sets)
	for _, s := range r.Sets {
		for _, text := range []string{s.ID, s.Name, s.Whose, s.What, s.Purpose, s.Readers, s.Kept, s.Protected} {
			require.NotEmpty(t, text, s.ID)
		}
		for at, what := range s.Fields {
			require.NotEmpty(t, what, at)
		}
	}
}
