// Package noticeformat has the format of a public procurement notice: the numbered sections of its body, and the facts
// that are stored beside its wording. Begin with [Layout] and [NoticeFacts].
package noticeformat
