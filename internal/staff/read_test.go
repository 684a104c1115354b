package staff

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/text/encoding/simplifiedchinese"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func known() Known {
	known := Known{
		Units: map[string]record.Unit{},
		Area:  "/YT/XW/",
		Today: "2026-09-07",
		Own:   map[string]bool{"tao": true, "old": true},
		Users: map[string]record.User{
			"tao": {
				ID:    "tao",
				Name:  "陶槐",
				Posts: []record.Post{{Unit: "0101", Role: procedure.CommunityDirector, From: "2026-01-01"}},
			},
			"old": {ID: "old", Name: "旧人", Disabled: true},
			"far": {ID: "far", Name: "外人"},
		},
	}
	for _, u := range []record.Unit{
		{Code: "XW", Name: "星梧区", Level: procedure.District, Path: "/YT/XW/", District: "XW"},
		{Code: "HC", Name: "海潮区", Level: procedure.District, Path: "/YT/HC/", District: "HC"},
		{
			Code:     "XW-01",
			Name:     "梧桐里街道",
			Level:    procedure.Street,
			Parent:   "XW",
			Path:     "/YT/XW/XW-01/",
			District: "XW",
			Former:   []record.FormerUnit{{Name: "东关街道"}},
		},
		{
			Code:     "0101",
			Name:     "槐荫社区",
			Level:    procedure.Community,
			Parent:   "XW-01",
			Path:     "/YT/XW/XW-01/0101/",
			District: "XW",
		},
		{
			Code:     "0109",
			Name:     "撤并社区",
			Level:    procedure.Community,
			Parent:   "XW-01",
			Path:     "/YT/XW/XW-01/0109/",
			District: "XW",
			Disabled: true,
		},
		{
			Code:       "0108",
			Name:       "和平社区",
			Level:      procedure.Community,
			Parent:     "XW-01",
			Path:       "/YT/XW/XW-01/0101/0108/",
			District:   "XW",
			Disabled:   true,
			MergedInto: "0101",
		},
	} {
		known.Units[u.Code] = u
	}
	return known
}

const (
	head  = "单位,单位代码,单位层级,上级单位,姓名,账号,岗位,任职日期,任期至\n"
	clean = head +
		"银杏社区,,,,林杏,lin,社区主任、社区党组织书记,2026-09-01,\n银杏社区,0301,社区,枫桥街道,,,,,\n枫桥街道,XW-03,街道,星梧区,陶槐,tao,街道社区办,,2027-01-31\n" +
		"槐荫社区,,,,陶槐,tao,社区主任,,\n"
)

func TestTableAsPeopleBringIt(t *testing.T) {
	t.Parallel()
	typed := "星梧区人员名单\r\n\r\n" +
		strings.NewReplacer("lin", "Ｌｉｎ", "0301", "０３０１", "2026-09-01,", "2026年9月1日,长期", "2027-01-31", "2027/1/31",
			"陶槐", "陶　槐", "账号", "登录名", "\n", "\r\n").Replace(clean)
	gbk, err := simplifiedchinese.GBK.NewEncoder().String(typed)
	require.NoError(t, err)

	for _, file := range []string{clean, typed, gbk} {
		r, err := Read(t.Context(), "人员.csv", []byte(file), nil, known())
		require.NoError(t, err)
		require.Empty(t, r.Bad)
		var got []string
		for _, u := range r.Units {
			got = append(got, u.Path+" "+u.District)
		}

		for _, p := range r.Posts {
			got = append(got, fmt.Sprint(p.User, " ", p.Unit, p.RoleName, p.From, " ", p.To))
		}

		require.Equal(t, []string{
			"/YT/XW/XW-03/ XW",
			"/YT/XW/XW-03/0301/ XW",
			"lin 0301社区主任2026-09-01 ",
			"lin 0301社区党组织书记2026-09-01 ",
			"tao XW-03街道社区办2026-09-07 2027-01-31",
		}, got)
		require.Equal(t, []record.User{{ID: "lin", Name: "林杏", PasswordGiven: true}}, r.Users)
		require.Equal(t, 1, r.Same)
	}
}

func TestAFullyDescribedUnitIsTakenAsWritten(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"星梧区财政局", "梧桐里街道执法大队", "科技/工信局", "槐荫社区"} {
		r, err := Read(t.Context(), "人员.csv", []byte(head+name+",D1,区级部门,星梧区,,,,,\n"), nil, known())
		require.NoError(t, err)
		require.Equal(t, []record.Unit{
			{Code: "D1", Name: name, Level: procedure.Department, Parent: "XW", Path: "/YT/XW/D1/", District: "XW"},
		}, r.Units)
	}
}

func TestFaultsNameTheirCause(t *testing.T) {
	t.Parallel()
	for rows, want := range map[string]string{
		"槐荫社区,101,社区,梧桐里街道,,,,,":          "代码为 0101",
		"银杏社区,0101,社区,梧桐里街道,,,,,":         "梧桐里街道的槐荫社区",
		"槐荫社区,,,东关街道,,,,,":                "已更名为梧桐里街道",
		"和平社区,,,,林杏,lin,社区主任,,":           "已并入槐荫社区",
		"银杏社区,01/4,社区,梧桐里街道,,,,,":         "字母、数字",
		"港口街道,HC-01,街道,海潮区,,,,,":          "管辖范围内",
		"海潮区,,,,林杏,lin,准入办,,":             "管辖范围内",
		"撤并社区,,,,林杏,lin,社区主任,,":           "已停用",
		",,,,林杏,lin,社区主任,,":               "请填写单位",
		"槐荫社区,,,,,lin,社区主任,,":             "请填写姓名",
		"槐荫社区,,,,林?,lin,社区主任,,":           "生僻字",
		"槐荫社区,,,,林杏,林杏,社区主任,,":            "账号须为",
		"槐荫社区,,,,林杏,tao,社区主任,,":           "属于陶槐",
		"槐荫社区,,,,外人,far,社区主任,,":           "已被使用",
		"槐荫社区,,,,旧人,old,社区主任,,":           "已停用",
		"槐荫社区,,,,林杏,lin,,,":               "请填写岗位",
		"槐荫社区,,,,林杏,lin,——！,,":            "岗位名称",
		"星梧区,,,,林杏,lin,审计,,":              "经他人复核",
		"槐荫社区,,,,林杏,lin,社区主任,,2026-09-06": "已过期",
	} {
		r, err := Read(t.Context(), "人员.csv", []byte(head+rows+"\n"), nil, known())
		require.NoError(t, err, rows)
		if assert.Len(t, r.Bad, 1, rows) {
			assert.Contains(t, r.Bad[0].Why, want, rows)
		}
	}
}

// FuzzRead: whatever a table says, nothing is added outside of the area, and nobody becomes one of the three officers.
func FuzzRead(f *testing.F) {
	f.Add([]byte(clean))
	f.Add([]byte("街道,社区,部门,姓名,职务\n枫桥,机关,,林杏,主任\n,银杏社区,,王二,书记兼主任\n,,星梧区/区民政局/办公室,周三,科员\n"))
	f.Fuzz(func(t *testing.T, file []byte) {
		r, _ := Read(context.Background(), "人员.csv", file, nil, known())
		for _, u := range r.Units {
			require.True(t, strings.HasPrefix(u.Path, known().Area))
		}
		for _, p := range r.Posts {
			require.NotContains(t, procedure.SeparatedRoles(), p.Role)
			require.True(t, p.Unit != "HC" && p.User != "far")
		}
		for _, b := range r.Bad {
			require.NotEmpty(t, b.Why)
		}
	})
}
