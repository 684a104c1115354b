package store_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/storetest"
)

// testFamily: a case finds its parent, its children and its siblings, each only for whoever sees that case.
func testFamily(t *testing.T, bundle storetest.Bundle) {
	storetest.SaveTree(t, bundle)
	ctx := t.Context()
	open := func(number, parent string) *storetest.Script {
		f := procedure.Filing{Case: number, Kind: storetest.Kind, District: "XW", Initiator: storetest.Initiator}
		if parent != "" {
			f.Parent = &procedure.Parent{Case: parent, Key: number}
		}
		return storetest.Begin(number, storetest.Initiator, procedure.Started{Filing: f, Title: number})
	}

	parent, second := open("XW-P", ""), open("XW-2", "XW-P")
	parent.Add(procedure.ChildOpened, storetest.Officer, "", procedure.Child{Key: "b", Case: "XW-2", Ends: true})
	parent.Add(procedure.ChildRefused, storetest.Officer, "", procedure.Child{Key: "c", Refused: "材料不全"})
	parent.Add(procedure.ChildOpened, storetest.Officer, "", procedure.Child{Key: "a", Case: "XW-1"})
	second.Task(storetest.StreetB, 3)
	second.Add(procedure.ChildOpened, storetest.Officer, "", procedure.Child{Key: "d", Case: "XW-3"})

	for _, s := range []*storetest.Script{
		parent,
		second,
		open("XW-1", "XW-P"),
		open("XW-3", "XW-2"),
		open("XW-0", ""),
	} {
		storetest.AppendAll(t, bundle, s)
	}

	rare, err := bundle.RareEvents(ctx, "XW-P")
	require.NoError(t, err)
	require.Equal(t, []int64{2, 4}, slicex.Map(rare, func(e procedure.Event) int64 { return e.Seq }),
		"the two openings")
	early, err := bundle.EventsOfTypes(ctx, "XW-P", 3, []procedure.EventType{
		procedure.ChildOpened, procedure.CaseCorrected,
	})
	require.NoError(t, err)
	require.Equal(t, rare[:1], early)

	numbers := func(list []record.Case) []string {
		out := []string{}
		for _, c := range list {
			require.Equal(t, c.Number, c.Title)
			require.Equal(t, "示例区财政局", c.UnitName)
			out = append(out, c.Number)
		}
		return out
	}

	look := func() {
		alone, err := bundle.Family(ctx, storetest.Everything, "XW-0")
		require.NoError(t, err)
		require.Nil(t, alone)

		f, err := bundle.Family(ctx, storetest.Everything, "XW-2")
		require.NoError(t, err)
		require.Equal(t, "XW-P", f.Parent.Number)
		require.Equal(t, []string{"XW-3"}, numbers(f.Children))
		require.Equal(t, []string{"XW-1"}, numbers(f.Siblings))

		f, err = bundle.Family(ctx, storetest.Everything, "XW-P")
		require.NoError(t, err)
		require.Nil(t, f.Parent)
		require.Equal(t, []string{"XW-2", "XW-1"}, numbers(f.Children), "as they were opened")
		require.Empty(t, f.Siblings)

		street := record.Scope{{Holders: []procedure.Holder{storetest.StreetB}}}
		f, err = bundle.Family(ctx, street, "XW-2")
		require.NoError(t, err)
		require.Equal(t, &record.Family{
			Children: []record.Case{},
			Siblings: []record.Case{},
			Later:    []record.Case{},
		}, f, "what is out of sight is not there")

		ending, err := bundle.ChildrenEndingWith(ctx, "XW-P")
		require.NoError(t, err)
		require.Equal(t, []string{"XW-2"}, ending)
	}

	look()
	rebuild(t, bundle)
	look()
}
