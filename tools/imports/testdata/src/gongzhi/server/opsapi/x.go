package opsapi
