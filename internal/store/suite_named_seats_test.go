package store_test

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
)

// testNamedSeats: named units and people, and a post of the district's own, through a departure, a
// merge and a new title.
func testNamedSeats(t *testing.T, bundle storetest.Bundle) {
	ctx, today := adminOn(t, 0), calendar.DateOf(storetest.Now)
	addBelow(t, bundle, "", "LH", "临河区", procedure.District)
	addBelow(t, bundle, "LH", "LH-A", "甲局", procedure.Department)
	addBelow(t, bundle, "LH", "LH-B", "乙局", procedure.Department)
	post := record.CustomPost{
		ID:      "cashier",
		Owner:   "LH",
		Title:   "出纳",
		Level:   procedure.Department,
		Role:    procedure.OwnRole(procedure.Department, "出纳", nil),
		Version: 1,
	}
	staffing := record.Staffing{
		Users:  []record.User{{ID: "an", Name: "示例-安"}, {ID: "bo", Name: "示例-柏"}},
		Custom: []record.CustomPost{post},
	}
	for _, p := range [][2]string{{"an", "LH-A"}, {"an", "LH-B"}, {"bo", "LH-B"}} {
		staffing.Posts = append(staffing.Posts, post.Appoint(record.Post{
			ID:   p[0] + p[1],
			User: p[0],
			Unit: p[1],
			From: "2026-01-01",
		})...)
	}
	require.NoError(t, bundle.ApplyStaffing(ctx, staffing))
	asked := func(user string, everyone bool, units ...string) (names []string) {
		holders, err := bundle.Holders(ctx, record.HolderQuery{
			District: "LH",
			Day:      today.String(),
			Seat: procedure.Seat{
				Role:     post.Role,
				Where:    procedure.AtNamed,
				Units:    procedure.ListUnits(units...),
				User:     user,
				Everyone: everyone,
			},
		})
		require.NoError(t, err)
		for _, h := range holders {
			names = append(names, h.Post())
		}
		return names
	}
	require.Equal(t, []string{"乙局的出纳", "甲局的出纳"}, asked("", false, "LH-B", "LH-A"))
	require.Equal(t, []string{"示例-安（甲局）", "示例-柏（乙局）"}, asked("", true, "LH-A", "LH-B"))
	require.Equal(t, []string{"示例-柏（乙局）"}, asked("bo", false, "LH-B"))
	held, err := bundle.Officers(ctx, today.String(), procedure.AnyOwnRole)
	require.NoError(t, err)
	require.Len(t, held, 3)

	post.Title = "财务"
	require.NoError(t, bundle.ChangeCustomPost(ctx, post, today.String()))
	require.NoError(t, bundle.EndPost(ctx, "boLH-B", today.AddDays(-1).String()))
	require.Equal(t, []string{"乙局的财务"}, asked("bo", false, "LH-B"))
	_, err = bundle.Reorganise(ctx, record.Reorganisation{Unit: "LH-A", To: "LH-B", Merge: true})
	require.NoError(t, err)
	require.Equal(t, []string{"乙局的财务"}, asked("", false, "LH-A", "LH-B"))

	d := library.Template("simple")
	d.Stage("review").Who = flow.Who{Role: post.Role, At: "district"}
	stored := record.Definition{Kind: "lh-simple", District: "LH", Version: 1}
	require.NoError(t, bundle.SaveDefinition(ctx, stored, &record.DefinitionVersion{
		At:   storetest.Now,
		Text: d.Text(),
	}, record.AuditEntry{}))
	require.ErrorContains(t, bundle.DeleteCustomPost(ctx, post.ID, today), "事项「一般申请」正在使用「财务」")
	stored.Retired, stored.Revision = true, 1
	require.NoError(t, bundle.SaveDefinition(ctx, stored, nil, record.AuditEntry{}))
	require.NoError(t, bundle.DeleteCustomPost(ctx, post.ID, today))
}

// testNamesakesInSentences: two people of one name differ as the holders of tasks, and in the warnings
// about their accounts.
func testNamesakesInSentences(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	hire := func(ctx context.Context, login, name, unit string) {
		post := record.Post{ID: login, User: login, Unit: unit, Role: procedure.CommunityDirector, From: "2026-01-01"}
		require.NoError(t, b.CreateAccount(ctx, record.User{ID: login, Name: name}, "", post))
	}
	hire(t.Context(), "maker", "张伟", "0201")
	byMaker := record.WithAuditActor(t.Context(), record.AuditActor{
		By: procedure.Actor{User: "maker", Unit: "0201"},
		At: storetest.Now,
	})
	hire(byMaker, "zw1", "张伟", "0101")
	hire(byMaker, "zw2", "张伟", "0101")
	hire(byMaker, "zz", "李娜", "0101")

	holders, err := b.Holders(t.Context(), record.HolderQuery{
		District: "XW",
		Day:      calendar.DateOf(storetest.Now).String(),
		Seat: procedure.Seat{
			Role:     procedure.CommunityDirector,
			Where:    procedure.AtNamed,
			Units:    procedure.ListUnits("0101"),
			Everyone: true,
		},
	})
	require.NoError(t, err)
	var awaited, warned []string
	for _, h := range holders {
		awaited = append(awaited, h.UserName)
	}
	require.Subset(t, awaited, []string{"张伟（zw1）", "张伟（zw2）", "李娜"})

	controls, err := b.Controls(t.Context(), "zw1", "zw2", "zz")
	require.NoError(t, err)
	for _, c := range controls {
		warned = append(warned, c.Name)
		require.Equal(t, "张伟（"+unitOf(t, b, "0201").Name+"）", c.ByName)
	}
	require.ElementsMatch(t, []string{"张伟（zw1）", "张伟（zw2）", "李娜"}, warned)
}
