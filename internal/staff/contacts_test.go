package staff

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
)

func readContacts(t *testing.T, heads, rows string) Report {
	t.Helper()
	k := known()
	k.Contacts = map[string]record.Contact{
		"tao": {Phone: "13900000002", Mail: "tao@example.cn", Workplace: "TaoHuai"},
		"far": {Workplace: "Far"},
	}
	r, err := Read(t.Context(), "人员.csv", []byte("单位,姓名,账号,岗位,"+heads+"\n"+rows), nil, k)
	require.NoError(t, err)
	require.Empty(t, r.Questions)
	return r
}

func TestContactsAsPeopleBringThem(t *testing.T) {
	t.Parallel()
	for heads, rows := range map[string]string{
		"手机,邮箱,企业微信或钉钉账号": "槐荫社区,林杏,lin,社区主任,13800000001,lin@example.cn,LinXing\n",
		"联系电话,电子邮箱,企业微信账号": "槐荫社区,林杏,lin,社区主任,+86 138-0000-0001,,\n槐荫社区,林杏,lin,网格员,,lin＠Example.cn,LinXing\n" +
			"槐荫社区,林杏,lin,社区党组织书记,１３８００００００01,,linxing\n",
		"手机号码,E-mail,钉钉": "槐荫社区,林杏,lin,社区主任,0551-62345678/13800000001/13700000003,lin@example.cn;x@example.cn,LinXing\n槐荫社区,陶槐,tao,社区主任,,,taohuai\n",
	} {
		r := readContacts(t, heads, rows)
		require.Empty(t, r.Bad, heads)
		require.Equal(t, map[string]record.Contact{
			"lin": {Phone: "13800000001", Mail: "lin@example.cn", Workplace: "LinXing"},
		}, r.Contacts, heads)
	}

	r := readContacts(t, "手机", "槐荫社区,陶槐,tao,,13800000001\n")
	require.Empty(t, r.Bad, "an account that is there needs no post")
	require.Equal(t, map[string]record.Contact{"tao": {Phone: "13800000001"}}, r.Contacts)
	require.Empty(t, readContacts(t, "手机", "槐荫社区,陶槐,tao,,13800000001\n槐荫社区,陶槐,tao,,\n").Bad,
		"a table of contacts may have gaps")
	require.Len(t, readContacts(t, "手机", "槐荫社区,林杏,lin,网格员,13800000001\n槐荫社区,陶槐,tao,,\n").Bad, 1,
		"in a table of posts one may be forgotten")
}

func TestOfficePhones(t *testing.T) {
	t.Parallel()
	const rows = "槐荫社区,林杏,lin,社区主任,13800000001,０５５１－62345678 转 801\n" +
		"槐荫社区,林杏,lin,网格员,,8002\n槐荫社区,陶槐,tao,社区主任,,13900000002\n"
	for _, head := range []string{"办公电话", "座机", "办公室电话"} {
		r := readContacts(t, "联系电话,"+head, rows)
		require.Empty(t, r.Bad, head)
		require.Equal(t, map[string]record.Contact{
			"lin": {Phone: "13800000001", OfficePhone: "0551-62345678 转 801"},
		}, r.Contacts, head)
		require.Contains(t, fmt.Sprint(r.Notes), "手机号请填在「手机」", head)
	}
}

func TestUnreadableAddressesAreNotedAndChangeNothing(t *testing.T) {
	t.Parallel()
	for cells, note := range map[string]string{
		"1.38E+10,":       "科学计数",
		"0551-62345678,":  "不是 11 位手机号",
		"1380000000,":     "不是 11 位手机号",
		",tao.example.cn": "不是邮件地址",
	} {
		r := readContacts(t, "手机,邮箱", "槐荫社区,陶槐,tao,社区主任,"+cells+"\n")
		require.Empty(t, r.Bad, cells)
		require.Empty(t, r.Contacts, cells)
		require.Contains(t, fmt.Sprint(r.Notes), note, cells)
	}
}

func TestDoubtfulContactsRejectTheRow(t *testing.T) {
	t.Parallel()
	const lin = "槐荫社区,林杏,lin,社区主任,"
	for rows, why := range map[string]string{
		lin + ",taohuai\n": "已由陶槐（tao）使用",
		lin + ",far\n":     "您管理范围以外",
		lin + ",小林\n":      "而非姓名或昵称",
		lin + ",Lin\n槐荫社区,卫二,wei,网格员,,lin\n":                 "已由林杏（lin）使用",
		lin + "13800000001,\n槐荫社区,林杏,lin,网格员,13800000002,\n": "与第 2 行为林杏填写的内容不一致",
	} {
		r := readContacts(t, "手机,企业微信账号", rows)
		require.Len(t, r.Bad, 1, rows)
		require.Contains(t, r.Bad[0].Why, why)
	}
}
