package store_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/store/storetest"
)

func testTemplates(t *testing.T, b storetest.Bundle) {
	staff(t, b)
	ctx := t.Context()
	mine := notify.Template{Kind: notify.Opened, Subject: "请办：{{.Title}}", Text: "{{.Name}}：{{.Case}} <{{.Task}}>"}
	require.NoError(t, b.SaveNotifyTemplate(ctx, mine, "wang", storetest.Now))
	list, err := b.NotifyTemplates(ctx)
	require.NoError(t, err)
	require.Equal(t, []notify.Edit{{Template: mine, By: "wang", ByName: "示例-wang", At: storetest.Now.UTC()}}, list)
	bad := mine
	bad.Text = "{{.Password}}"
	storetest.Refused(t, b.SaveNotifyTemplate(ctx, bad, "admin", storetest.Now), notify.CodeTemplate)
	appendOpenCase(t, b, "XW-ZR-2026-001")
	fanOut(t, b, tick())
	page, err := b.Messages(ctx, "li", false, "", 0)
	require.NoError(t, err)
	require.Equal(t, "示例-li：XW-ZR-2026-001 <形式审查>", page.Items[0].Text)

	// A template that a program cannot use any more gives way to the program's own.
	storetest.Exec(t, b, "UPDATE notify_templates SET text = '{{.Gone}}'")
	subjectOf := func(number string) string {
		appendOpenCase(t, b, number)
		fanOut(t, b, tick())
		page, err := b.Messages(ctx, "li", false, "", 0)
		require.NoError(t, err)
		return page.Items[0].Subject
	}
	require.Contains(t, subjectOf("XW-ZR-2026-002"), "新待办")

	// One that is put back has no words of its own, but it is known who did it.
	require.NoError(t, b.SaveNotifyTemplate(ctx, notify.Default(notify.Opened), "admin", storetest.Now.Add(time.Hour)))
	list, err = b.NotifyTemplates(ctx)
	require.NoError(t, err)
	require.Equal(t, []notify.Edit{
		{Template: notify.Template{Kind: notify.Opened}, By: "admin", At: storetest.Now.Add(time.Hour).UTC()},
	}, list)
	require.Contains(t, subjectOf("XW-ZR-2026-003"), "新待办")
}

func testChoices(t *testing.T, b storetest.Bundle) {
	storetest.SaveUsers(t, b, "li")
	ctx := t.Context()
	require.Equal(t, notify.DefaultChoice(), choiceOf(t, b, "li"))
	mine := mailing()
	mine.Digest = true
	mine.Quiet = false
	mine.Secret = "密"
	require.NoError(t, b.SaveNotifyChoice(ctx, "li", mine))
	require.Equal(t, mine, choiceOf(t, b, "li"))
	mine.Address = "nobody"
	storetest.Refused(t, b.SaveNotifyChoice(ctx, "li", mine), notify.CodeChoice)
	mine.Address = "li@example.org"
	require.NoError(t, b.SaveNotifyChoice(ctx, "li", mine))
	require.Equal(t, "li@example.org", choiceOf(t, b, "li").Address)
	require.Error(t, b.SaveNotifyChoice(ctx, "nobody", mine), "no such account")
}

func choiceOf(t *testing.T, b storetest.Bundle, user string) notify.Choice {
	t.Helper()
	c, err := b.NotifyChoice(t.Context(), user)
	require.NoError(t, err)
	return c
}
