package workflowtest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"

	"gongzhi/internal/procedure"
)

// LinkedCases is a fake for the other cases that the tested one deals with. It gives numbers to the child cases that
// are opened, and stores the signals that are sent.
type LinkedCases struct {
	mu           sync.Mutex
	FailingOpens int // how often opening must still fail after the case exists
	refuses      string
	Opened       []procedure.Opening
	Told         map[string]procedure.FamilyNews // by the id of the workflow
	// for each signal that links the case to a parent, whether it puts that parent on hold
	Holds []bool
}

func (k *LinkedCases) OpenCase(_ context.Context, o procedure.Opening) (procedure.Child, error) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.Opened = append(k.Opened, o)

	child := procedure.Child{
		Key:  o.Key,
		Kind: o.Kind,
		Name: cmp.Or(map[string]string{"party": "社区党组织换届选举", "committee": "居委会换届选举"}[o.Key], "居民委员会换届选举"),
	}

	switch o.Kind {
	case "party":
		child.Name = "社区党组织换届选举"
	case "grant-project":
		child.Name = "创投项目"
	}

	switch {
	case k.FailingOpens > 0:
		k.FailingOpens--
		return child, errors.New("the answer got lost")
	case k.refuses != "":
		child.Refused, k.refuses = k.refuses, ""
	default:
		child.Case = "XW-" + o.Key
	}

	return child, nil
}

func (*LinkedCases) RepeatAnswer(context.Context, procedure.Repetition) (string, error) {
	return "", nil
}

func (k *LinkedCases) hear(_, id, _, _ string, news any) error {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.Told == nil {
		k.Told = map[string]procedure.FamilyNews{}
	}
	k.Told[id] = news.(procedure.FamilyNews)
	if j := k.Told[id].Joins; j != nil {
		k.Holds = append(k.Holds, j.Holds)
	}
	return nil
}

// hearJoin takes a join signal that the case sends. The case named "gone" has ended.
func (c *Harness) hearJoin(_, id, _, _ string, news any) error {
	c.JoinsSent = append(c.JoinsSent, fmt.Sprint(id, " ", news.(procedure.JoinNews).Event))
	if id == "case:gone" {
		return errors.New("not found")
	}
	return nil
}
