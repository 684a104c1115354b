// Package forms opens the forms that the models reach. It compares their marks 必填 and their proposed values with
// what the server refuses, and their marks 将向社会公开 with what the public can read.
package forms
