apiVersion: v2
name: zookit
description: An ensemble of Zookit servers, for clients of ZooKeeper
type: application
version: 2.1.0
appVersion: "2.1.0"
kubeVersion: ">=1.27.0-0"
